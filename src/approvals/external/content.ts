import type { AccountId, PersonId } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
import { ATTACHMENTS } from '../../site/subjects/core/attachments';
import type { ChangeSection } from '../../site/subjects/core/comparison/change-section';
import { captionOf, type Passage, textOfRuns } from '../../site/subjects/core/document';
import type { SubjectState } from '../../site/subjects/core/model';
import { peopleIn } from '../../site/subjects/core/person-token';
import type { Reading } from '../process/reading';
import { createHtmlWriter, isPlaceholder } from './document-html';

/** The subject's text and its changes, as the decision page shows them to an external approver. */
export type ExternalContent = {
  readonly title: string;
  readonly digest: string;
  readonly version?: number;
  readonly markup: Html;
  /** Whether the markup has all of the text. */
  readonly isWhole: boolean;
};

/** A web trigger's response holds 5 MB. */
const MAX_BYTES = { text: 3_500_000, changes: 800_000 };

const CHANGED_UNSEEN = html`<p>Changed since you were asked: this page shows the current version.</p>`;

/** Renders the changes, and then the text. The reader is told to ask `contact` for whatever can't be shown. */
export function renderContent(
  { subject, content }: SubjectState,
  { digest, text, sections, included }: Reading,
  { nameOf, contact }: { nameOf: (id: PersonId) => string; contact: PersonId },
): ExternalContent {
  const writer = createHtmlWriter(nameOf, MAX_BYTES.text);
  const body = content.isTooLarge ? NOTHING : writer.text(text);
  const isWhole = !content.isTooLarge && !writer.isCut();
  const askContact = html`Ask <bdi>${nameOf(contact)}</bdi>`;
  const cutWarning = isWhole
    ? NOTHING
    : html`<p class="fault">The text is too long to show in full. ${askContact} for all of it before you decide.</p>`;
  const fileCount = content.attachments?.length ?? 0;
  const hasPlaceholders = fileCount > 0 || text.some(({ cells }) => cells.some(({ runs }) => runs.some(isPlaceholder)));
  const markup = html`${renderChanges(sections, nameOf)}
${included ? html`<p>${included}</p>` : NOTHING}${cutWarning}
${body.markup === '' ? NOTHING : html`<h2>Content</h2><section class="content" aria-label="Content">${body}</section>${cutWarning}`}
${fileCount > 0 ? html`<p>${ATTACHMENTS}: ${fileCount}</p>` : NOTHING}
${hasPlaceholders ? html`<p class="hint">Pictures, files, and embedded items can’t be shown here. ${askContact} if you need them.</p>` : NOTHING}`;
  return { title: subject.title, digest, version: content.version, markup, isWhole };
}

function renderChanges(sections: readonly ChangeSection[], nameOf: (id: PersonId) => string): readonly Html[] {
  return sections.map((section) => {
    const writer = createHtmlWriter(nameOf, MAX_BYTES.changes / sections.length);
    const passages = writer.passages(passagesOf(section));
    const notes = writer.isCut() ? ['Too much changed to list. Read the whole text.'] : section.notes;
    // This reader must not see an earlier text that they never opened.
    if (passagesOf(section).length + notes.length === 0 && !section.isUnchanged) return CHANGED_UNSEEN;
    return html`<section><h2>${section.heading}</h2>${passages}${notes.map((note) => html`<p>${note}</p>`)}</section>`;
  });
}

const passagesOf = ({ sentences, passages }: ChangeSection): readonly Passage[] => [
  ...sentences.map((text) => ({ where: '', pieces: [{ text }] })),
  ...passages,
];

/** The people whom the content mentions. Only the first ones get a name lookup, so those in the changes lead. */
export const mentionedIn = ({ text, sections }: Reading): readonly AccountId[] => [
  ...sections.flatMap(passagesOf).flatMap((passage) => peopleIn(captionOf(passage) + textOfRuns(passage.pieces))),
  ...text.flatMap(({ cells }) => cells.flatMap(({ runs }) => peopleIn(textOfRuns(runs)))),
];
