import { expect, test } from 'vitest';
import { scriptTopicOf } from '../../../../alerts/model/script-topic.ts';
import { mqtt } from '../../../../handlers/mqtt/mqtt.ts';
import { inlineSpecs } from '../../../../handlers/routes/inline-specs.ts';
import { definePipeline } from '../../../define.ts';

function specsOf(more) {
  const { nodes } = definePipeline(`stream|from()|alert().mqtt('t')${more}`).value;
  return inlineSpecs(nodes.at(-1).handlers, [], 'main:task:alert2');
}

test('a script can choose QoS 0, and its script topic keeps the name that it has without', () => {
  expect(specsOf('')[0]).toMatchObject({ kind: mqtt.kind, options: { topic: 't' } });
  expect(specsOf('.qos(0)')[0].options).toEqual({ topic: 't', qos: 0 });

  const [plain, zero, two] = ['', '.qos(0)', '.qos(2)'].map((more) => scriptTopicOf('task', 'node', specsOf(more)));
  expect(zero).toBe(plain);
  expect(two).not.toBe(plain);
});
