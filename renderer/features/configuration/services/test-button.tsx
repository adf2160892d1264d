/** Tests a service from one member, after one question. */
import { Send } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { notConfirmed } from '../../../shared/api/member-api.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import type { Service } from '../../../shared/services/member-values.ts';
import { testWords, useSendTest } from '../../../shared/services/service-test.tsx';
import { Button } from '../../../ui/button.tsx';
import { wallNow } from '../../../ui/clock.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { SelectField } from '../../../ui/fields.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';

export interface TestResult {
  readonly member: string;
  readonly at: number;
  /** Null if the test has passed. */
  readonly error: string | null;
}

interface TestButtonProps {
  readonly service: Service;
  /** Those that can send the test. */
  readonly members: readonly LabMember[];
  /** Why the button is off. Undefined if it is on. */
  readonly whyOff: string | undefined;
  readonly onResult: (result: TestResult) => void;
}

export function TestButton({ service, members, whyOff, onResult }: TestButtonProps): ReactElement {
  const send = useSendTest();
  const isProduction = useHost((host) => host.connection?.settings.isProduction === true);
  const [chosen, setChosen] = useState<string | null>(null);
  const words = testWords(service);

  const run = async (name: string | undefined): Promise<void> => {
    const member = members.find((one) => one.name === name);
    if (member === undefined) return;

    const error = await send(member, service);
    if (error !== notConfirmed.message) onResult({ member: member.name, at: wallNow(), error });
    setChosen(null);
  };
  const button = (onClick?: () => void | Promise<void>): ReactElement => (
    <Button needs="change" icon={Send} isOff={whyOff !== undefined} title={whyOff} onClick={onClick}>
      {words.button}…
    </Button>
  );

  // A production cluster asks for its name, and that is the one question.
  if (isProduction && (members.length < 2 || whyOff !== undefined)) return button(() => run(members[0]?.name));
  if (isProduction) {
    const items = members.map(({ name }) => ({ name: `From ${name}`, run: () => void run(name) }));
    return <ButtonMenu label="From which member?" width={260} groups={[items]} trigger={button()} />;
  }

  return (
    <>
      {button(() => setChosen(members[0]?.name ?? null))}
      {chosen !== null && (
        <Dialog
          label={`Test ${service.title}`}
          isOpen
          onClose={() => setChosen(null)}
          width={440}
          confirm={{ children: words.button, onClick: () => run(chosen) }}
        >
          <div className="grid gap-3 px-[22px] pb-[18px]">
            <SelectField
              label="From which member?"
              value={chosen}
              options={members.map(({ name }) => ({ value: name, name }))}
              onChange={setChosen}
            />
            {words.before !== '' && <p className="text-suspect">{words.before}</p>}
          </div>
        </Dialog>
      )}
    </>
  );
}
