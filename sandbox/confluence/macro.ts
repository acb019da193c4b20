import { toEntities } from './conversion';

/** In the sandbox's plain text, this line stands for Baton's macro. People type the same in Confluence's editor. */
export const MACRO_LINE = '/approvals';

const KEY = '3b4c7c52-6f0e-4c39-9f0e-52a3d1c7e9aa/7d1f0c3a-58b2-4e61-a9c4-0b6e2f8d5a17/static/sign-offs';
const LOCAL_ID = '5c0e7b9d-2a41-4f83-b6d0-91e3a7c4f258';

const attribute = (key: string, value: string) => `<ac:adf-attribute key="${key}">${value}</ac:adf-attribute>`;
const parameter = (key: string, value: string) => `<ac:adf-parameter key="${key}">${value}</ac:adf-parameter>`;

const PARAMETERS = [
  parameter('local-id', LOCAL_ID),
  parameter('extension-id', `ari:cloud:ecosystem::extension/${KEY}`),
  parameter('extension-title', 'Approvals'),
  parameter('layout', 'extension'),
  parameter('forge-environment', 'PRODUCTION'),
];
const NODE = `<ac:adf-node type="extension">${[
  attribute('extension-key', KEY),
  attribute('extension-type', 'com.atlassian.ecosystem'),
  attribute('parameters', PARAMETERS.join('')),
  attribute('text', 'Approvals'),
  attribute('layout', 'default'),
  attribute('local-id', LOCAL_ID),
].join('')}</ac:adf-node>`;

/** A Forge macro as Confluence's editor saves it. The fallback repeats the node. */
export const MACRO_STORAGE = `<ac:adf-extension>${NODE}<ac:adf-fallback>${NODE}</ac:adf-fallback></ac:adf-extension>`;

/** Each line becomes a paragraph, or Baton's macro. */
export const textToStorage = (text: string): string =>
  text
    .split('\n')
    .map((line) => (line === MACRO_LINE ? MACRO_STORAGE : `<p>${toEntities(line)}</p>`))
    .join('');

export const withMacroLines = (storage: string): string =>
  storage.replace(/<ac:adf-extension>.*?<\/ac:adf-extension>/gs, (extension) =>
    extension.includes('/static/sign-offs<') ? `<p>${MACRO_LINE}</p>` : extension,
  );
