import { beforeAll, describe, expect, it } from 'vitest';
import type { DefinitionDraft } from '../../../src/approvals/core/definition';
import { checkDefinition, type DefinitionFault } from '../../../src/approvals/definition/check-definition';
import { GALLERY } from '../../../src/approvals/definition/gallery';
import type { Blank } from '../../../src/approvals/definition/gallery-entry';
import { parseDraft } from '../../../src/approvals/schema/definition-draft';
import { loadWorkingTime, type WorkingTime } from '../../../src/base/time/calendar';
import { type Answers, fieldAnswers, filledIn } from '../../support/examples';

let zones: WorkingTime;
beforeAll(async () => {
  zones = await loadWorkingTime();
});

const ANSWERS: Answers = {
  ...fieldAnswers(['ada']),
  people: ['ada', 'ben'],
  person: 'cleo',
  groups: [{ id: 'g-1', name: 'Operations' }],
  emails: ['anna@supplier.example'],
  domains: ['lighthouse.example'],
  projects: ['OPS'],
  spaces: ['POL'],
};

/** The members that aren't named like what they need. */
const MEMBERS: Partial<Record<Blank['needs'], string>> = {
  person: 'to',
  'number-field': 'fact',
  'list-field': 'fact',
  threshold: 'value',
};

/** Fills in the blanks and changes nothing else. */
function filled(draft: DefinitionDraft, blanks: readonly Blank[]): DefinitionDraft {
  const parsed = parseDraft(filledIn({ draft, blanks }, ANSWERS));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return parsed.value;
}

function faultsOf(draft: DefinitionDraft): readonly DefinitionFault[] {
  const checked = checkDefinition(draft, zones);
  return checked.ok ? [] : checked.error;
}

describe.each(GALLERY.map((entry) => [entry.title, entry] as const))('%s', (_title, { about, blanks, draft }) => {
  it('reminds people in every step', () => {
    expect(draft.steps.filter(({ deadline }) => deadline === undefined)).toEqual([]);
  });

  it('is valid after its blanks are filled in', () => {
    expect(faultsOf(filled(draft, blanks))).toEqual([]);
  });

  it('has a blank for each missing value, and no others', () => {
    const missing = faultsOf(draft).map(({ field }) => (field === 'scope' ? blanks[0]?.field : field));
    const empty = blanks.flatMap(({ field, copies = [], needs }) => (needs === 'threshold' ? [] : [field, ...copies]));

    expect([...missing].sort()).toEqual(empty.sort());
  });

  it('describes its purpose and asks a question for each blank', () => {
    expect(about.length).toBeGreaterThan(40);
    for (const { question } of blanks) expect(question).toMatch(/\?/);
  });

  it('notices every edit, even a minor one, and every replaced file', () => {
    expect(draft.terms.changes).toMatchObject({ parts: [], ignoreMinorEdits: false, files: true });
    expect(draft.terms.changes.onChange).not.toBe('ignore');
  });

  it('has the right type for each blank', () => {
    for (const { field, needs } of blanks) expect(field.split('.').at(-1)).toBe(MEMBERS[needs] ?? needs);
  });
});

describe('the gallery', () => {
  it('has unique keys and names', () => {
    expect(GALLERY.length).toBeGreaterThanOrEqual(8);
    expect(new Set(GALLERY.map(({ key }) => key)).size).toBe(GALLERY.length);
    expect(new Set(GALLERY.map(({ draft }) => draft.name)).size).toBe(GALLERY.length);
  });

  it('covers all kinds of steps', () => {
    const steps = GALLERY.flatMap(({ draft }) => draft.steps);

    expect(GALLERY.filter(({ draft }) => draft.steps.some(({ together }) => together)).map(({ key }) => key)).toEqual([
      'release',
      'document-review',
    ]);
    expect(steps.filter(({ vote }) => vote !== undefined)).toHaveLength(1);
    expect(new Set(steps.map(({ asks }) => asks.type))).toEqual(
      new Set(['user', 'group', 'space-permission', 'external', 'field', 'manager', 'page-owner', 'table']),
    );
  });

  it('excludes the requester from every step, except where they take part by design', () => {
    const allowing = GALLERY.flatMap(({ key, draft }) =>
      draft.steps.flatMap(({ exclude }) => (exclude.includes('requester') ? [] : [key])),
    );

    expect(allowing).toEqual(['policy-page', 'page-review', 'acceptance', 'choice']);
  });

  it('keeps waiting after each deadline, and counts working days unless the change is urgent', () => {
    const deadlines = GALLERY.flatMap(({ key, draft }) =>
      draft.steps.flatMap(({ deadline }) => (deadline ? [{ key, ...deadline }] : [])),
    );

    expect(deadlines.filter(({ onExpiry }) => onExpiry !== 'wait')).toEqual([]);
    expect(deadlines.flatMap(({ key, inWorkingDays }) => (inWorkingDays ? [] : [key]))).toEqual(['urgent-change']);
  });
});
