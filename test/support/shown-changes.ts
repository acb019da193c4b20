import type { ApprovalView } from '../../src/app/contract';

/** The changes that an approval's card shows, one sentence or passage each. Edited words read `[-old-]` and `[+new+]`. */
export function shownChanges({ sections = [] }: ApprovalView): readonly string[] {
  return sections.flatMap(({ sentences, passages }) => [
    ...sentences.map(plain),
    ...passages.map(({ pieces }) => pieces.map(marked).join('')),
  ]);
}

type Piece = NonNullable<ApprovalView['sections']>[number]['passages'][number]['pieces'][number];

const plain = (text: Piece['text']): string =>
  text.map((each) => (typeof each === 'string' ? each : each.person)).join('');

function marked({ text, mark }: Piece): string {
  if (mark === undefined) return plain(text);
  return mark === 'removed' ? `[-${plain(text)}-]` : `[+${plain(text)}+]`;
}
