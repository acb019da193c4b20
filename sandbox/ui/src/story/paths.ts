import { FIELDS, type RingTarget, textIn } from '../ring/targets';

type Name = RingTarget['name'];

/** Also finds the controls of Confluence, and of Baton's frames and dialogs. */
export const inJira = (name: Name): RingTarget => ({ within: '.jira', name });

/** `who` is a first name. */
export const inSlack = (who: string, name: Name, about?: string): RingTarget => ({
  within: `[aria-label^="Slack of ${who} "]`,
  name,
  about,
});

export const tab = (name: string): RingTarget => ({ ...inJira(name), kind: '[role="tab"]' });

/** One of Baton's pages in Jira's sidebar. */
export const sidebarPage = (place: 'Baton' | 'Baton’s settings', name: string): RingTarget[] => [
  tab(place),
  { ...inJira(name), kind: '.with-sidebar nav button' },
];

export const choosing = (field: RingTarget, choice: string): RingTarget => ({ ...field, kind: FIELDS, choice });

/** Any text will do, unless `isEnough` asks for more. */
export const typing = (field: RingTarget, tip: string, isEnough: (text: string) => boolean = Boolean): RingTarget => ({
  ...field,
  kind: FIELDS,
  tip,
  isDone: (control) => isEnough(textIn(control)),
});

export const viewingAs = (who: string): RingTarget => choosing(inJira('You are'), who);

export const requesting = (definition: string, tip?: string): RingTarget[] => [
  { ...inJira('Request approval'), kind: 'button:not([type="submit"])', tip },
  tab('Use a definition'),
  choosing(inJira('Definition'), definition),
  inJira('Request approval'),
];

/** Leads to the first line, unless the page has one of these `spots`. Any edit will do. */
export function editingPage(...spots: readonly RingTarget[]): RingTarget[] {
  const kind = '.edit-page textarea, .document > p:first-of-type > [contenteditable]';
  const isDone = (control: HTMLElement): boolean => control.closest('[data-edited="true"]') !== null;
  const texts = [...spots, { ...inJira(/./), kind, tip: 'Type in the first line' }];
  return [inJira('Edit'), ...texts.map((text) => ({ ...text, isDone })), inJira('Publish')];
}

/** Also confirms, if Slack asks. */
export const approving = (who: string, subject?: string): RingTarget => inSlack(who, /^Approve/, subject);
