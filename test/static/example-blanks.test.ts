import { describe, expect, it } from 'vitest';
import { GALLERY } from '../../src/approvals/definition/gallery';
import { toGalleryItem } from '../../src/approvals/views/definition-view';
import { toAccountId } from '../../src/base/shared/brand';
import { emptyPlaceOf, withCopies } from '../../static/app/src/settings/definitions/blanks';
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
