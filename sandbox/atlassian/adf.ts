import schema from '@atlaskit/adf-schema/json-schema/v1/full.json' with { type: 'json' };
import AjvDraft4, { type ValidateFunction } from 'ajv-draft-04';

/** A document in the Atlassian Document Format: https://developer.atlassian.com/cloud/jira/platform/apis/document/structure/ */
export type Adf = { version: 1; type: 'doc'; content: AdfNode[] };
export type AdfNode = {
  type: string;
  text?: string;
  content?: AdfNode[];
  attrs?: Record<string, unknown>;
  marks?: AdfMark[];
};
export type AdfMark = { type: string; attrs?: Record<string, unknown> };

let validate: ValidateFunction<Adf> | undefined;

/** Returns undefined if the value isn't ADF. The schema is compiled on first use, because that takes a moment. */
export function parseAdf(value: unknown): Adf | undefined {
  validate ??= new AjvDraft4({ strict: false, validateSchema: false, code: { optimize: false } }).compile<Adf>(schema);
  return validate(value) ? value : undefined;
}
