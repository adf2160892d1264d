/**
 * Connects to a remote cluster in three steps: its address, the access details, and what the app is allowed to do
 * there.
 */
import { Check, KeyRound, TriangleAlert } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import type { HostError, RequestOutput } from '../../../electron/contract/requests.ts';
import { moveClusterDrafts } from '../../shared/app/drafts.ts';
import { useTabs, type ClusterTabs } from '../../shared/app/cluster-tabs.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/fields.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { AccessStep, TunnelChoice } from './access-step.tsx';
import { freshDraft, furthestReport, isReached, loginQuestion, withAddresses, type Draft } from './draft.ts';
import { SafetyStep } from './safety-step.tsx';

const steps = ['Address', 'Access', 'Members and safeguards'] as const;
type Step = (typeof steps)[number];
export type Probed = RequestOutput<'connections.probe'>;

interface WizardProps {
  /** The connection to edit. Null creates a new one. */
  readonly edited: ConnectionSettings | null;
  readonly onClose: () => void;
}

export function ConnectWizard({ edited, onClose }: WizardProps): ReactElement {
  const wizard = useWizard(edited, onClose);
  const { step, draft, probed, problem, isBusy } = wizard;
  const reached = probed?.state.reach.filter(({ report }) => report?.cause === null).length ?? 0;
  return (
    <Dialog
      label={edited === null ? 'Connect to a cluster' : `Edit ${edited.name}`}
      isOpen
      onClose={onClose}
      width={732}
      foot={
        <>
          {step !== 'Address' && <SecretsNote draft={draft} />}
          <span className="ml-auto flex items-center gap-2">
            {isBusy && (
              <span role="status" className="flex items-center gap-2 text-xs text-ink-2">
                <StatusGlyph of="starting" size={12} /> Contacting the members (up to 10 s)
              </span>
            )}
            {step !== 'Address' && (
              <Button look="ghost" onClick={wizard.back}>
                Back
              </Button>
            )}
            <Button look="primary" isOff={isBusy} onClick={wizard.next}>
              {step === 'Members and safeguards'
                ? connectText(edited, reached, probed?.state.reach.length ?? 0)
                : 'Next'}
            </Button>
          </span>
        </>
      }
    >
      <Steps step={step} />
      <div className="min-h-0 overflow-y-auto px-[22px] pb-[18px]">
        {step === 'Address' && (
          <div className="grid gap-4">
            <TextField
              label="API address of any member"
              isMono
              autoFocus
              value={wizard.text}
              onChange={wizard.setText}
              placeholder="https://kapacitor-1.example.com:9092"
              hint={
                'Same format as KAPACITOR_URL. The other members are found automatically. ' +
                'For InfluxData’s Kapacitor, enter the addresses of all servers, separated by spaces.'
              }
            />
            <TunnelChoice draft={draft} onDraft={wizard.setDraft} failure={probed?.state.tunnel ?? null} />
          </div>
        )}
        {step === 'Access' && (
          <AccessStep draft={draft} onDraft={wizard.setDraft} failure={probed?.state.tunnel ?? null} />
        )}
        {step === 'Members and safeguards' && probed !== null && (
          <SafetyStep draft={draft} onDraft={wizard.setDraft} probed={probed} />
        )}
        {problem !== null && <Problem problem={problem} />}
      </div>
    </Dialog>
  );
}

function connectText(edited: ConnectionSettings | null, reached: number, all: number): string {
  if (edited !== null) return 'Save';
  return reached === all ? 'Connect' : `Connect with ${reached} of ${all}`;
}

interface TextProblem {
  readonly title: string;
  readonly original: string | null;
}

/**
 * Creates the draft for a new connection, with a colour that no tab and no other connection uses. The first colours of
 * the palette are tried last, because labs use those.
 */
function newDraft({ store }: ClusterTabs): Draft {
  const { tabs, list } = store.getState();
  const taken = new Set([
    ...tabs.map(({ hue }) => hue + 1),
    ...(list?.clusters ?? []).map(({ connection }) => connection?.hue),
  ]);
  const hue = [4, 5, 6, 3, 2, 1].find((one) => !taken.has(one)) ?? freshDraft.settings.hue;
  return { ...freshDraft, settings: { ...freshDraft.settings, hue } };
}

function useWizard(edited: ConnectionSettings | null, onClose: () => void) {
  const tabs = useTabs();
  const [step, setStep] = useState<Step>(edited === null ? 'Address' : 'Access');
  const [text, setText] = useState(edited?.urls.join(' ') ?? '');
  const [draft, setDraft] = useState<Draft>(() =>
    edited === null ? newDraft(tabs) : { settings: edited, secrets: {} },
  );
  const [probed, setProbed] = useState<Probed | null>(null);
  const [problem, setProblem] = useState<TextProblem | null>(null);
  const [isBusy, setBusy] = useState(false);
  const fail = ({ message, details }: HostError): void => setProblem({ title: message, original: details });

  const tryIt = async (wanted: Draft): Promise<void> => {
    setBusy(true);
    const answer = await tabs.window.request('connections.probe', {
      // Use a placeholder name, because the user doesn't choose one until the last step.
      settings: { ...wanted.settings, name: wanted.settings.name || 'new' },
      secrets: wanted.secrets,
      before: edited?.name ?? null,
    });
    setBusy(false);
    if (!answer.ok) return fail(answer.error);
    setProbed(answer.value);
    const { state } = answer.value;
    if (isReached(state)) return setStep('Members and safeguards');
    const report = furthestReport(state);
    const failed = report?.steps.find((one) => one.state === 'failed');
    setProblem({
      title: state.tunnel?.cause ?? report?.cause ?? 'No member responded within 10 s.',
      original: state.tunnel?.text ?? failed?.detail ?? null,
    });
    // If the connection test failed at the DNS, routing or port step, credentials would not help, so don't move on to
    // the Access step.
    const isAddressWrong = state.tunnel === null && ['name', 'route', 'port'].includes(failed?.id ?? '');
    if (!isAddressWrong || step === 'Access') setStep('Access');
  };

  const readAddresses = async (): Promise<void> => {
    const answer = await tabs.window.request('connections.readAddresses', { text });
    if (!answer.ok) return fail(answer.error);
    const read = answer.value;
    if (read.length === 0) return setProblem({ title: 'Enter the address of a member.', original: null });
    const changed = withAddresses(draft, read);
    if (!changed.ok) return setProblem({ title: changed.error, original: null });
    const next = changed.value;
    // Remove any credentials from the addresses shown in the input field.
    setText(next.settings.urls.join(' '));
    setDraft(next);

    const question = loginQuestion(draft, next);
    if (question === null) return tryIt(next);
    setProblem({ title: question, original: null });
    setStep('Access');
  };

  const save = async (): Promise<void> => {
    const saved = await tabs.window.request('connections.save', { ...draft, before: edited?.name ?? null });
    if (!saved.ok) return fail(saved.error);
    if (edited !== null) moveClusterDrafts(edited.name, draft.settings.name);
    onClose();
    if (edited === null) tabs.open(draft.settings.name);
    else if (edited.name !== draft.settings.name) await tabs.follow(edited.name, draft.settings.name);
  };

  return {
    step,
    text,
    setText,
    draft,
    setDraft,
    probed,
    problem,
    isBusy,
    back: () => {
      setProblem(null);
      setStep(step === 'Members and safeguards' ? 'Access' : 'Address');
    },
    next: async () => {
      setProblem(null);
      await (step === 'Address' ? readAddresses() : step === 'Access' ? tryIt(draft) : save());
    },
  };
}

function Steps({ step }: { readonly step: Step }): ReactElement {
  const at = steps.indexOf(step);
  return (
    <ol className="flex gap-3.5 px-[22px] pb-3.5 text-xs">
      {steps.map((name, index) => (
        <li
          key={name}
          aria-current={name === step ? 'step' : undefined}
          className={classes('flex items-center gap-1', name === step ? 'font-[550] text-ink-1' : 'text-ink-3')}
        >
          {index < at && <Icon of={Check} size={13} className="text-alive" />}
          {name}
        </li>
      ))}
    </ol>
  );
}

function Problem({ problem: { title, original } }: { readonly problem: TextProblem }): ReactElement {
  return (
    <div role="alert" className="mt-3.5 flex gap-2.5 rounded-md bg-dead-soft px-3.5 py-2.5">
      <Icon of={TriangleAlert} size={15} className="mt-0.5 shrink-0 text-dead" />
      <span className="min-w-0">
        {title}
        {original !== null && original !== '' && (
          <span className="mono mt-1 block text-xs break-words whitespace-pre-wrap text-ink-2">{original}</span>
        )}
      </span>
    </div>
  );
}

function SecretsNote({ draft }: { readonly draft: Draft }): ReactNode {
  if (Object.values(draft.secrets).every((secret) => typeof secret !== 'string')) return null;
  return (
    <span className="flex items-center gap-2 text-xs text-ink-3">
      <Icon of={KeyRound} size={14} />
      Secrets are saved in this computer’s key store. If it has none, you’ll need to re-enter them after restarting the
      app.
    </span>
  );
}
