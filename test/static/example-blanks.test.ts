import { describe, expect, it } from 'vitest';
import { GALLERY } from '../../src/approvals/definition/gallery';
import { toGalleryItem } from '../../src/approvals/views/definition-view';
import { toAccountId } from '../../src/base/shared/brand';
import { emptyPlaceOf, placeBlanks, withCopies } from '../../static/app/src/settings/definitions/blanks';
import {
  type EditorDraft,
  openDraft,
  withForm,
  withStepCopied,
  withStepMoved,
  withStepRemoved,
} from '../../static/app/src/settings/definitions/draft';
import type { Form } from '../../static/app/src/settings/definitions/form';

const [{ form: example, blanks }] = GALLERY.filter(({ key }) => key === 'purchase-by-department').map(toGalleryItem);
const [MANAGER, BUDGET, CFO] = [0, 1, 2];

const people = (...ids: readonly string[]) => ({ type: 'user' as const, people: ids.map(toAccountId) });
const changeStep = (form: Form, index: number, change: Partial<Form['steps'][number]>): Form =>
  withCopies(form, { ...form, steps: form.steps.with(index, { ...form.steps[index], ...change }) }, blanks);

describe('an answer that an example needs in several places', () => {
  it('is repeated, except where the admin has chosen something else', () => {
    const answered = changeStep(changeStep(example, MANAGER, { instead: people('hana') }), CFO, {
      asks: people('ada'),
    });

    expect(answered.steps.map(({ instead }) => instead)).toEqual([people('hana'), people('ada'), undefined]);
  });

  it('doesn’t bring back an option that the admin has removed', () => {
    const answered = changeStep(changeStep(example, BUDGET, { instead: undefined }), CFO, { asks: people('ada') });

    expect(answered.steps[BUDGET].instead).toBeUndefined();
  });

  it('is asked for again while one of its places is empty', () => {
    const emptied = changeStep(changeStep(example, CFO, { asks: people('ada') }), BUDGET, { instead: people() });

    expect(blanks.map((blank) => emptyPlaceOf(emptied, blank))).toContain('steps[1].instead.people');
  });

  it('isn’t taken from another step that now has the same position', () => {
    const answered = changeStep(example, CFO, { asks: people('ada') });
    const steps = answered.steps.toSpliced(CFO, 0, { ...answered.steps[CFO], name: 'IT', asks: people('yuki') });

    expect(withCopies(answered, { ...answered, steps }, blanks).steps[BUDGET].instead).toEqual(people('ada'));
  });
});

const CHANGES: Record<string, (draft: EditorDraft) => EditorDraft> = {
  'moved down': (draft) => withStepMoved(draft, 0, 1),
  duplicated: (draft) => withStepCopied(draft, 0),
  removed: (draft) => withStepRemoved(draft, 0),
  'moved in the JSON': (draft) => withForm(draft, { ...draft.form, steps: draft.form.steps.toReversed() }),
};

/** Each question's places, with the step's name in place of its position. */
const questionsIn = ({ form, keys }: EditorDraft, asked: typeof blanks): readonly string[] =>
  placeBlanks(asked, keys).flatMap(({ choose, field, copies = [] }) =>
    [field, ...copies].map(
      (path) => `${choose} ${path.replace(/^steps\[(\d+)/, (_, index) => `[${form.steps[index].name}`)}`,
    ),
  );

describe.each(Object.entries(CHANGES))('after step 1 is %s', (name, change) => {
  const withSteps = GALLERY.map(toGalleryItem).filter(({ form }) => form.steps.length > 1);

  it.each(withSteps)('each question of $title leads to its own step', ({ form, blanks: asked }) => {
    const draft = openDraft(form);
    const isGone = (question: string): boolean => name === 'removed' && question.includes(`[${form.steps[0].name}]`);

    expect(questionsIn(change(draft), asked)).toEqual(questionsIn(draft, asked).filter((each) => !isGone(each)));
  });
});

it('keeps the keys of steps while one is renamed to the name of another', () => {
  const steps = example.steps.with(MANAGER, { ...example.steps[MANAGER], name: example.steps[BUDGET].name });

  expect(withForm(openDraft(example), { ...example, steps }).keys).toEqual([0, 1, 2]);
});
