/** The forms that acknowledge and silence an alert. */
import { compileMatch } from '../../alerts/matchers/matching.ts';
import { acknowledgementLengths, scopesOf, silenceLengths, type Scope } from './actions.ts';
import { matchedOf, type AlertFacts } from './facts.ts';
import type { Surroundings } from './frame.ts';
import { clipped, markup, type Html, type Part } from './html.ts';
import { counted, matchText } from './words.ts';

export function alertForms(alert: AlertFacts, surroundings: Surroundings): Part {
  const { refusal } = surroundings.visitor;
  if (refusal !== null) return markup`<p class="card"><small>${refusal}</small></p>`;
  return [acknowledgeForm(alert), silenceForm(alert, surroundings)];
}

function acknowledgeForm({ firing }: AlertFacts): Part {
  if (firing === undefined || firing.acknowledgement !== undefined || firing.silence !== undefined) return false;
  return markup`<form method="post" class="pair">
      <input type="hidden" name="level" value="${firing.level}">
      <button class="main" name="do" value="acknowledge">Acknowledge</button>
      <select name="for" aria-label="How long the acknowledgement lasts">${options(acknowledgementLengths, '')}</select>
    </form>`;
}

/** A refused form comes back open, with what was typed. */
function silenceForm(alert: AlertFacts, { cluster, refused }: Surroundings): Part {
  const typed = refused?.form.get('do') === 'silence' ? refused.form : undefined;
  const scopes = scopesOf(alert);
  const chosen = scopes.find(({ key }) => key === typed?.get('scope')) ?? scopes[0];
  const firing = cluster.firing.map(matchedOf);
  const choice = (scope: Scope): Html => {
    const { key, match } = scope;
    const count = firing.filter(compileMatch(match)).length;
    const isExact = match.id !== '' && !match.id.includes('*');
    const name = isExact
      ? `Only this ${alert.group ? 'group' : 'alert'}`
      : markup`All with <code>${clipped(matchText(match), 120)}</code>`;
    return markup`<label><input type="radio" name="scope" value="${key}"${scope === chosen && ' checked'}>
      <span>${name}${!isExact && markup`<small>${counted(count, 'alert')} firing now</small>`}</span></label>`;
  };
  return (
    chosen !== undefined &&
    markup`<details${typed && ' open'}><summary>Silence&hellip;</summary>
      <form method="post">
        <input type="hidden" name="do" value="silence">
        <fieldset><legend>What</legend>${scopes.map(choice)}</fieldset>
        <label>How long<select name="for">${options(silenceLengths, typed?.get('for') ?? '2h')}</select></label>
        <label>Reason<input name="reason" value="${clipped(typed?.get('reason') ?? '', 1_000)}" maxlength="500" required></label>
        <button class="main">Silence</button>
      </form>
    </details>`
  );
}

function options(labels: Readonly<Record<string, string>>, chosen: string): Part {
  return Object.entries(labels).map(
    ([value, label]) => markup`<option value="${value}"${value === chosen && ' selected'}>${label}</option>`,
  );
}
