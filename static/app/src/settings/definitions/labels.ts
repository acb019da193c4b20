import { capitalize } from '../../form/part';

/** The labels along a path: `Step 2, quorum, pass`. */
export function labelOf(path: string): string {
  const parts = path.split('.').map((name) => /^([^[]*)(?:\[(\d+)\])?/.exec(name) ?? []);
  const labels = parts.map(([, name = '', index], position) => {
    const label = LABELS[`${parts[position - 1]?.[1]}.${name}`] ?? LABELS[name] ?? name;
    return index === undefined ? label : `${SINGULAR[name] ?? label} ${Number(index) + 1}`;
  });
  return capitalize(labels.filter((label) => label !== '').join(', '));
}

const SINGULAR: Record<string, string | undefined> = {
  steps: 'step',
  people: 'person',
  groups: 'group',
  emails: 'address',
  rules: 'rule',
  options: 'option',
  values: 'value',
  of: 'condition',
  hours: 'hours',
  holidays: 'holiday',
  parts: 'part',
  projects: 'project',
  spaces: 'space',
  escalate: 'escalation',
  remindBeforeMinutes: 'reminder',
};

const LABELS: Record<string, string | undefined> = {
  terms: '',
  of: '',
  together: 'at the same time',
  asks: 'who is asked',
  pass: 'number',
  fail: 'rejections that fail it',
  startWhen: 'automatic start',
  when: 'condition',
  exclude: 'who may not decide',
  allow: 'answers',
  op: 'kind',
  dueInMinutes: 'due after',
  remindBeforeMinutes: 'reminders',
  escalate: 'escalation',
  afterMinutes: 'after',
  'escalate.to': 'ask also',
  'onApproved.to': 'status',
  'onRejected.to': 'status',
  onExpiry: 'when it expires',
  calendar: 'working time',
  timeZone: 'time zone',
  delivery: 'where to ask',
  mode: 'way',
  changes: 'changes of the content',
  undoMinutes: 'undo',
  renewDaysBefore: 'renewal',
  onApproved: 'after approval',
  onRejected: 'after rejection',
};
