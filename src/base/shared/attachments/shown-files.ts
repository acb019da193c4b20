/** A work item's files for one reader. `more` counts those without a link. */
export type ShownFiles = {
  readonly label: string;
  readonly links: readonly { readonly name: string; readonly url: string }[];
  readonly more: number;
};

/** What follows the label and the links. */
export function filesEnding({ links, more }: ShownFiles): string {
  if (links.length === 0) return ` ${more}`;
  return more === 0 ? '' : `, and ${more} more`;
}

export const filesText = (files: ShownFiles): string =>
  `${files.label}:${files.links.map(({ name }) => ` ${name}`).join()}${filesEnding(files)}`;
