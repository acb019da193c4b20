import { type Instant, toAccountId, toExternalId } from '../../base/shared/brand';
import { DAY_MS, HOUR_MS } from '../../base/shared/durations';
import { formatUtc } from '../../base/time/instant';
import { productOf } from '../../messaging/blocks/elements';
import { type CustomText, customTextIn, type Wording } from '../../messaging/core/wording';
import type { Template } from '../../messaging/templates/catalog';
import { compose, type MessageContent, type ReaderContext } from '../../messaging/templates/content';
import { plainTime } from '../../messaging/templates/language';
import { conditionsIn } from '../../messaging/templates/lint';
import { formatPart, formatPhrase, phrase, plainFormat } from '../../messaging/templates/phrase';
import { exampleFields } from '../../messaging/templates/subject-variables';
import type { VariableValue } from '../../messaging/templates/variables';
import type { Subject } from '../../site/subjects/core/model';
import type { MessagePreview, TemplatePreview } from './contract';

const EXAMPLE: Subject = {
  kind: 'work-item',
  id: '1',
  key: 'DEMO-1',
  title: 'Release the new checkout',
  url: 'https://example.atlassian.net/browse/DEMO-1',
  container: 'DEMO',
};

export const EXAMPLE_PAGE: Subject = {
  ...EXAMPLE,
  kind: 'page',
  key: '',
  title: 'Return policy',
  url: 'https://example.atlassian.net/wiki/spaces/DEMO/pages/1',
};

const exampleSubjectOf = ({ example }: Template): Subject => (example?.isPage ? EXAMPLE_PAGE : EXAMPLE);

/** A value that shows an optional section, but prints nothing. */
const FLAG_ON: VariableValue = [''];

type PreviewContext = {
  readonly at: Instant;
  readonly subject?: Subject;
  readonly excerpt?: string;
  /** Set if the site's setting "Titles only" applies to the template. */
  readonly isTitlesOnly?: boolean;
  /** The variables that the admin turned on or off. */
  readonly shown?: Readonly<Record<string, boolean>>;
};

/** A valid text, which may not have been saved yet. */
export type TemplateDraft = { readonly template: Template; readonly text: CustomText; readonly scene: PreviewContext };

/** Returns message content with an example value for each variable. */
export function exampleOf(
  template: Template,
  {
    at,
    subject = exampleSubjectOf(template),
    excerpt = 'The first lines of the description.',
    shown = {},
  }: PreviewContext,
  text?: CustomText,
): MessageContent {
  const values = Object.entries(template.variables).map(([name, { example }], index): [string, VariableValue] => {
    const isOnByDefault = example !== 'flag' && !template.example?.without?.includes(name);
    const isOn = shown[name] ?? isOnByDefault;
    if (!isOn) return [name, undefined];
    if (example === 'flag') return [name, FLAG_ON];
    if (example === 'time') return [name, [{ at: exampleTime(at, index) }]];
    if (example === 'past-time') return [name, [{ at: exampleTime(at - 3 * DAY_MS, -index) }]];
    return [name, phrase`${template.example?.values?.[name] ?? example}`];
  });
  const { about = subject, facts, hasExcerpt } = template.example ?? {};
  const fieldValues = exampleFields(subject, JSON.stringify(text ?? ''));
  return {
    template,
    values: Object.fromEntries(values),
    fieldValues,
    about,
    facts,
    excerpt: hasExcerpt ? excerpt : undefined,
  };
}

/** With "Titles only", Slack gets neither the excerpt nor a field's value. A page's version is no content. */
export const exampleOn = (
  surface: MessagePreview['surface'],
  example: MessageContent,
  { isTitlesOnly }: PreviewContext,
): MessageContent =>
  isTitlesOnly && surface === 'slack'
    ? { ...example, excerpt: undefined, fieldValues: { version: example.fieldValues?.version } }
    : example;

/** A full hour about a day from now, and a different one for each variable. */
const exampleTime = (now: Instant, variableIndex: number): Instant =>
  (Math.ceil(now / HOUR_MS) + 24 + variableIndex) * HOUR_MS;

/** The label and the body in one line each, for the list of templates. */
export function exampleLinesOf(template: Template, wording: Wording, at: Instant): { title: string; example: string } {
  const isPage = false;
  const [firstMessage] = previewOf({
    template,
    text: customTextIn(wording, template, isPage) ?? template,
    scene: { at },
  }).messages;
  // Without a subject, the headline is only the label.
  const content = { ...exampleOf(template, { at }), about: undefined };
  return {
    title: formatPhrase(compose(content, { row: {}, wording }, 'slack').headline, plainFormat(new Map(), formatUtc)),
    example: (firstMessage?.body ?? []).map((line) => line.map(({ text }) => text).join('')).join(' '),
  };
}

/** A stand-in for the notification, whose recipient decides what the message may show. Channels have no recipient. */
export function exampleRowOf({ only, example }: Template): ReaderContext['row'] {
  if (only === 'channel' || only === 'reply') return {};
  if (example?.reader === 'external') return { recipient: toExternalId('supplier@example.com') };
  const recipient = toAccountId('reader');
  if (example?.reader === 'unconfirmed') return { recipient, hidden: true, isAccessUnknown: true };
  return { recipient, hidden: example?.reader === 'hidden' || undefined };
}

export function surfacesOf({ only }: Template): readonly MessagePreview['surface'][] {
  if (only === undefined) return ['slack', 'email'];
  return only === 'email' || only === 'comment' ? [only] : ['slack'];
}

/** Composes a valid text exactly as delivery would. */
export function previewOf({ template, text, scene }: TemplateDraft): TemplatePreview {
  const { id, example } = template;
  const content = exampleOf(template, scene, text);
  const row = exampleRowOf(template);
  const format = plainFormat(new Map(), plainTime);
  const actions = { slack: example?.buttons ?? [], email: [example?.link ?? 'Open in Jira'], comment: [] };
  const sources = [text.label, text.body, text.email?.label, text.email?.body];
  return {
    messages: surfacesOf(template).map((surface) => {
      const shown = exampleOn(surface, content, scene);
      const { headline, body, excerpt, facts } = compose(shown, { row, wording: { [id]: text } }, surface);
      return {
        surface,
        headline: formatPhrase(headline, format),
        body: body.map((line) =>
          line.map(({ part, ...formatting }) => ({ ...formatting, text: formatPart(part, format) })),
        ),
        excerpt,
        facts: facts.map((fact) => formatPhrase(fact, format)),
        ...(shown !== content && { isTitlesOnly: true }),
        actions: actions[surface].map((action) =>
          action.replace('Jira', productOf(scene.subject ?? exampleSubjectOf(template))),
        ),
      };
    }),
    conditions: conditionsIn(sources.join('\n'))
      .filter((name) => name in template.variables)
      .map((name) => ({ name, isOn: content.values[name] !== undefined })),
  };
}
