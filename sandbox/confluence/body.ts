import { z } from 'zod';
import { type Adf, parseAdf } from '../atlassian/adf';
import { adfToText } from '../atlassian/adf-text';
import { mentionedIn } from '../atlassian/mentions';
import { parseJson } from '../json';
import { NotEmulatedError } from '../twin';
import { adfToStorage, type Body, fromEntities, storageToAdf } from './conversion';
import { refuse } from './errors';
import { textToStorage, withMacroLines } from './macro';

export type { Body };

type BodyValue = { representation: string; value: string };

const bodyValue = z.object({ representation: z.string(), value: z.string() });
const bodyInput = z.union([bodyValue, z.object({ storage: bodyValue }), z.object({ atlas_doc_format: bodyValue })]);

/** Confluence expects ADF as a JSON string. */
export function parseBody(input: unknown): Body {
  const parsed = bodyInput.safeParse(input);
  if (!parsed.success) throw refuse(400, 'A body with a representation and a value is required');
  const body = flatten(parsed.data);
  if (body.representation === 'storage') return { representation: 'storage', value: body.value };
  if (body.representation !== 'atlas_doc_format')
    throw new NotEmulatedError(`confluence body as ${body.representation}`);
  if (parseAdf(parseJson(body.value)) === undefined) throw refuse(400, 'Content body is not a valid document');
  return { representation: 'atlas_doc_format', value: body.value };
}

export const toBody = (text: string | Body): Body =>
  typeof text === 'string' ? { representation: 'storage', value: textToStorage(text) } : text;

/** The visible text. */
export function bodyToText(body: Body, nameOf?: (accountId: string) => string | undefined): string {
  if (body.representation === 'atlas_doc_format') return adfToText(documentOf(body), nameOf);
  return fromEntities(
    withMacroLines(body.value)
      .replace(/<ac:parameter [^>]*>[^<]*/g, '')
      .replace(/<\/(?:p|h\d)>(?=.)/g, '\n')
      .replace(/<[^>]*>/g, ''),
  );
}

/** The accounts that the body mentions. */
export function mentionsOf({ representation, value }: Body): string[] {
  if (representation === 'atlas_doc_format') return mentionedIn(documentOf({ representation, value }));
  return [...value.matchAll(/<ri:user ri:account-id="([^"]+)"/g)].map(([, accountId = '']) => accountId);
}

/** The body in the requested format. Only formatted paragraphs can be converted. */
export function showBody(body: Body, format: string | null): Record<string, BodyValue> {
  if (format === null) return {};
  if (format === 'view') return showView(body);
  if (format !== 'storage' && format !== 'atlas_doc_format') throw new NotEmulatedError(`confluence body as ${format}`);
  if (body.representation === format) return { [format]: body };
  const value = format === 'storage' ? adfToStorage(documentOf(body)) : toJson(storageToAdf(body.value));
  if (value === undefined) throw new NotEmulatedError(`confluence conversion of this body to ${format}`);
  return { [format]: { representation: format, value } };
}

/** The body as HTML. For a body without macros, this is the same as the storage format. */
function showView(body: Body): Record<string, BodyValue> {
  const value = showBody(body, 'storage').storage?.value ?? '';
  if (/<(ac|ri):/.test(value)) throw new NotEmulatedError('confluence macros as view');
  return { view: { representation: 'view', value } };
}

const EMPTY: Adf = { version: 1, type: 'doc', content: [] };
const documentOf = ({ value }: Body): Adf => parseAdf(parseJson(value)) ?? EMPTY;
const toJson = (document: Adf | undefined) => (document === undefined ? undefined : JSON.stringify(document));

const flatten = (body: z.infer<typeof bodyInput>): z.infer<typeof bodyValue> => {
  if ('storage' in body) return body.storage;
  return 'atlas_doc_format' in body ? body.atlas_doc_format : body;
};
