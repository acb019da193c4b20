/** Label and body use Mustache syntax. The body is Slack's mrkdwn, and the label is shown as plain text. */
export type TemplateText = { readonly label: string; readonly body: string };

/** A site's replacement for a default text. Email uses the Slack text unless `email` is set. */
export type CustomText = TemplateText & {
  readonly email?: TemplateText;
  /** A language code such as `de`, which controls how variables format lists and dates. Omitted for English. */
  readonly language?: string;
};

/** A site's custom texts, by template ID. A text for Confluence is stored under `confluenceIdOf`. */
export type Wording = Readonly<Record<string, CustomText>>;

export const confluenceIdOf = (templateId: string): string => `${templateId}@confluence`;

/**
 * The site's text for a template, if it has one. A message about a page prefers the text for Confluence. A template
 * without a text uses that of the template that it `follows`, as an automatic start uses the request's.
 */
export function customTextIn(
  wording: Wording | undefined,
  { id, follows }: { readonly id: string; readonly follows?: string },
  isPage: boolean,
): CustomText | undefined {
  const confluenceText = isPage ? wording?.[confluenceIdOf(id)] : undefined;
  const text = confluenceText ?? wording?.[id];
  if (text !== undefined) return text;
  return follows === undefined ? undefined : customTextIn(wording, { id: follows }, isPage);
}

/** A revision without `text` means that the template was reset. */
export type Revision = { revision: number; at: number; by: string; text?: CustomText };
