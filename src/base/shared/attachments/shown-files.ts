/** A work item's files for one reader. `more` counts those without a link. */
export type ShownFiles = {
  readonly label: string;
  readonly links: readonly { readonly name: string; readonly url: string }[];
  readonly more: number;
};

/** What follows the label and the links: the number of files without a link, if there are any. */
export function filesEnding({ links, more }: ShownFiles): string {
  if (links.length === 0) return ` ${more}`;
  return more === 0 ? '' : `, and ${more} more`;
}

/** "Attachments: a.pdf, b.pdf, and 2 more", or "Attachments: 4" for a reader who gets no links. */
export const filesText = (files: ShownFiles): string =>
  `${files.label}:${files.links.map(({ name }) => ` ${name}`).join()}${filesEnding(files)}`;
