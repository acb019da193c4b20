import { createRequire } from 'node:module';
import AjvDraft4 from 'ajv-draft-04';

const require = createRequire(import.meta.url);

/** Atlassian's JSON schema of its document format. */
export const ADF_SCHEMA: object = require('@atlaskit/adf-schema/json-schema/v1/full.json');

export const validateAdf = new AjvDraft4({ strict: false }).compile(ADF_SCHEMA);
