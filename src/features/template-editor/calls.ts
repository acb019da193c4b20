import * as z from 'zod/mini';
import type { Clock } from '../../base/ports';
import type { ChangeDescriber } from '../../base/runtime/change-log';
import { type Answer, answered, refused, refusedFor, toSentences } from '../../base/shared/answer';
import type { Administrator, Instant } from '../../base/shared/brand';
import { asRecord, toIssues } from '../../base/shared/parse';
import { parseBoundedJson } from '../../base/shared/size';
import { clip } from '../../messaging/blocks/limits';
import { type CustomText, confluenceIdOf, type Wording } from '../../messaging/core/wording';
import { hasLabel, hasSubject, type Template, variablesOf } from '../../messaging/templates/catalog';
import { lint } from '../../messaging/templates/lint';
import {
  changesIn,
  customText,
  isSameText,
  MAX_WORDING_BYTES,
  revisionOf,
  type SiteTexts,
  type TemplateEdit,
  type TemplateStore,
} from '../../messaging/templates/store';
import { refuseOlderVersion } from '../../site/people/newer-version';
import type { Profiles } from '../../site/people/profiles';
import { EXCERPT_CHARS, SUBJECT_KINDS } from '../../site/subjects/core/model';
import type { Subjects } from '../../site/subjects/subjects';
import { call } from '../call';
import type { Revision, TemplatePreview, TemplateView, TestResult } from './contract';
import { EXAMPLE_PAGE, exampleLinesOf, previewOf, type TemplateDraft } from './preview';
import { sendPreview, type TestMessageDeps } from './send-test';

export type ListedTemplate = Template & { readonly group: string };

/** A text that admins can edit: a template's main text, or its text for Confluence. */
type Slot = { readonly id: string; readonly template: ListedTemplate; readonly isConfluence: boolean };

const slotsOf = (template: ListedTemplate): readonly Slot[] => [
  { id: template.id, template, isConfluence: false },
  ...(template.isForPages ? [{ id: confluenceIdOf(template.id), template, isConfluence: true }] : []),
];

type Deps = TestMessageDeps & {
  clock: Clock;
  listed: readonly ListedTemplate[];
  templates: TemplateStore;
  subjects: Pick<Subjects, 'readAsViewer'>;
  profiles: Pick<Profiles, 'fetchByIds'>;
};

const idInput = z.object({ id: z.string() });
const saveInput = z.extend(idInput, { text: z.optional(customText), revision: z.optional(z.number()) });
const previewInput = z.extend(idInput, {
  text: customText,
  subject: z.optional(z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string().check(z.regex(/^[\w-]{1,100}$/)) })),
  shown: z.optional(z.record(z.string(), z.boolean())),
});
const importInput = z.object({ json: z.string().check(z.maxLength(500_000)), isDryRun: z.optional(z.boolean()) });
const FILE_MARKS = ['templates', 'approval-definition'];
const file = z.object({
  format: z.literal(1),
  templates: z._default(z.record(z.string(), customText), {}),
});

const UNKNOWN_TEMPLATE = refused('Baton has no such template.', 'id');
const SETUP_FILE = refused(
  'This file holds a whole setup. Import it under Site settings, in General, where you can choose only its templates.',
);
const TOO_LARGE = refused(
  `Changed templates can take up to ${MAX_WORDING_BYTES / 1_000} KB in all. Shorten or reset some.`,
);

export function createTemplateCalls({ clock, listed, templates, subjects, senders, connections, profiles }: Deps) {
  const viewsOf = (texts: SiteTexts): readonly TemplateView[] =>
    listed.map((template) => toView(template, texts, clock.now()));
  const findSlot = (id: string): Slot | undefined => listed.flatMap(slotsOf).find((slot) => slot.id === id);

  const followsTitlesOnly = async (template: Template): Promise<boolean> =>
    template.followsTitlesOnly === true && (await connections.all()).settings.titlesOnly;

  async function buildDraft(
    { siteUrl }: Administrator,
    input: z.output<typeof previewInput>,
  ): Promise<Answer<TemplateDraft>> {
    const { id, text, subject, shown } = input;
    const slot = findSlot(id);
    if (slot === undefined) return UNKNOWN_TEMPLATE;
    const { template, isConfluence } = slot;
    const faults = lint(template, text);
    if (faults.length > 0) return refusedFor(faults);
    const found = subject && (await subjects.readAsViewer(subject, siteUrl));
    if (subject && !found) return refused('This work item or page doesn’t exist, or you can’t open it.', 'subject');
    const excerpt = found && clip(found.text, EXCERPT_CHARS);
    const exampleSubject = isConfluence ? EXAMPLE_PAGE : undefined;
    const isTitlesOnly = await followsTitlesOnly(template);
    return answered({
      template,
      text,
      scene: { at: clock.now(), subject: found?.subject ?? exampleSubject, excerpt, shown, isTitlesOnly },
    });
  }

  return {
    'templates/list': call({
      access: 'admin',
      run: async (): Promise<Answer<readonly TemplateView[]>> => answered(viewsOf(await templates.load())),
    }),

    /** Saving without a text restores the default, which for Confluence is Jira's text. */
    'templates/save': call({
      access: 'admin',
      input: saveInput,
      async run({ id, text, revision }, { accountId }): Promise<Answer<readonly TemplateView[]>> {
        const slot = findSlot(id);
        if (slot === undefined) return UNKNOWN_TEMPLATE;
        const faults = text === undefined ? [] : lint(slot.template, text);
        if (faults.length > 0) return refusedFor(faults);
        const wording = slot.template.follows === undefined ? {} : (await templates.load()).wording;
        const edit = toEdit(slot, text, standardOf(slot.template, wording));
        const saved = await templates.save([{ ...edit, revision }], accountId);
        if (saved.ok) return answered(viewsOf(saved.value));
        if (saved.error === 'too-large') return TOO_LARGE;
        // The template was saved again after this editor loaded it.
        const version = revisionOf(await templates.load(), id);
        const by = (await templates.history(id))[0]?.by;
        return refuseOlderVersion(profiles, { field: 'revision', version, by, viewer: accountId });
      },
    }),

    /** Previews a text, or refuses it if it is not valid to save. `shown` turns variables on and off. */
    'templates/preview': call({
      access: 'admin',
      input: previewInput,
      async run(input, caller): Promise<Answer<TemplatePreview>> {
        const draft = await buildDraft(caller, input);
        return draft.ok ? answered(previewOf(draft.value)) : draft;
      },
    }),

    'templates/test': call({
      access: 'admin',
      input: previewInput,
      async run(input, caller): Promise<Answer<readonly TestResult[]>> {
        const draft = await buildDraft(caller, input);
        return draft.ok ? answered(await sendPreview({ senders, connections }, caller.accountId, draft.value)) : draft;
      },
    }),

    /** Imports templates from a template export or a definition export. Returns the names of the changed templates. */
    'templates/import': call({
      access: 'admin',
      input: importInput,
      async run({ json, isDryRun }, { accountId }): Promise<Answer<readonly string[]>> {
        const edits = parseImport(json, findSlot);
        if (!edits.ok) return edits;
        const { wording } = await templates.load();
        const names = edits.value.flatMap(({ id, name, after }) => (isSameText(wording[id], after) ? [] : [name]));
        if (isDryRun) return answered(names);
        const saved = await templates.save(edits.value, accountId);
        return saved.ok ? answered(names) : TOO_LARGE;
      },
    }),

    'templates/history': call({
      access: 'admin',
      input: idInput,
      run: async ({ id }): Promise<Answer<readonly Revision[]>> =>
        findSlot(id) === undefined ? UNKNOWN_TEMPLATE : answered(await templates.history(id)),
    }),

    'templates/export': call({
      access: 'admin',
      async run() {
        const content = { baton: 'templates', format: 1, templates: (await templates.load()).wording };
        return answered({ fileName: 'templates.baton.json', json: `${JSON.stringify(content, null, 2)}\n` });
      },
    }),
  };
}

export type TemplateCalls = ReturnType<typeof createTemplateCalls>;

/**
 * The text that applies until a template is edited: its built-in one. If the template `follows` another that the site
 * has edited, it inherits that text instead.
 */
function standardOf({ follows, label, body }: Template, wording: Wording): CustomText {
  const inherited = follows === undefined ? undefined : wording[follows];
  return inherited ?? { label, body };
}

/**
 * A text that equals `standard` is saved as a reset, so that the site gets later improvements. A text for Confluence is
 * always stored, because a reset would make it fall back to Jira's text.
 */
function toEdit(
  { id, template, isConfluence }: Slot,
  text: CustomText | undefined,
  standard?: CustomText,
): TemplateEdit {
  const isReset = !isConfluence && isSameText(standard, text);
  return {
    id,
    name: `${template.group}: ${template.name}${isConfluence ? ' (Confluence)' : ''}`,
    after: isReset ? undefined : text,
  };
}

function parseImport(json: string, findSlot: (id: string) => Slot | undefined): Answer<readonly TemplateEdit[]> {
  const parsed = parseBoundedJson(json);
  if (!parsed.ok) return refused(`The file ${parsed.error}.`);
  const { baton: mark } = asRecord(parsed.value);
  if (mark === 'site') return SETUP_FILE;
  if (!FILE_MARKS.some((each) => each === mark)) return refused('Choose a file of templates that Baton exported.');
  const { data, error } = file.safeParse(parsed.value);
  if (error) return refused(toSentences(toIssues(error.issues, parsed.value).slice(0, 3)));
  const edits: TemplateEdit[] = [];
  for (const [id, text] of Object.entries(data.templates)) {
    const slot = findSlot(id);
    if (slot === undefined) return refused(`Baton has no template “${clip(id, 80)}”. Remove it from the file.`);
    const faults = lint(slot.template, text);
    if (faults.length > 0) return refused(`Template “${id}”: ${toSentences(faults)}`);
    // A template that follows another always stores its imported text, because a reset would make it inherit one.
    const standard = slot.template.follows === undefined ? slot.template : undefined;
    edits.push(toEdit(slot, text, standard));
  }
  return answered(edits);
}

function toView(template: ListedTemplate, texts: SiteTexts, at: Instant): TemplateView {
  const { id, group, name, reader, only, main, cases, isRetired, follows } = template;
  const confluenceId = confluenceIdOf(id);
  return {
    id,
    group,
    name,
    reader,
    only,
    main,
    cases,
    isRetired,
    follows,
    ...exampleLinesOf(template, texts.wording, at),
    hasLabel: hasLabel(template),
    hasSubject: hasSubject(template),
    variables: variablesOf(template),
    standard: standardOf(template, texts.wording),
    custom: texts.wording[id],
    revision: revisionOf(texts, id),
    confluence: template.isForPages
      ? { id: confluenceId, custom: texts.wording[confluenceId], revision: revisionOf(texts, confluenceId) }
      : undefined,
  };
}

const toSingleLine = (text: CustomText): string =>
  [
    text.label,
    text.body,
    text.language && `Language: ${text.language}`,
    text.email && `Email: ${toSingleLine(text.email)}`,
  ]
    .filter(Boolean)
    .join(' · ');

export const templateChangeWords: ChangeDescriber = (event) =>
  changesIn(event).map(({ id, name, before, after }) => {
    const isConfluence = id.endsWith(confluenceIdOf(''));
    const unset = isConfluence ? 'Same as Jira' : 'Default';
    return {
      what: `Template “${name}”`,
      before: before === undefined ? unset : toSingleLine(before),
      after: after === undefined ? unset : toSingleLine(after),
    };
  });
