import type { TemplateSpans } from 'mustache';
import { checkLength, checkText, type DefinitionFaults, faultIf } from '../../base/shared/faults';
import type { CustomText, TemplateText } from '../core/wording';
import { hasLabel, type Template, variablesOf } from './catalog';
import { outlineOf, tokensOf } from './fill';
import { isLanguage } from './language';
import { labelMarkupProblem, markupProblem } from './markup-problems';
import { isNamedField } from './subject-variables';
import type { VariableValue } from './variables';

/** A Slack header is limited to 150 characters, and the label must leave room for the subject. */
const MAX_LABEL_CHARS = 80;
const MAX_SOURCE_CHARS = 1_500;

/** Validates an admin's text for a template. Returns the first problem found in each field. */
export function lint(template: Template, { email, language, ...text }: CustomText): DefinitionFaults {
  const emailFaults = email === undefined ? [] : lintText(template, email);
  return [
    ...lintText(template, text),
    ...faultIf(
      email !== undefined && template.only !== undefined,
      'email',
      'must be left out: this template has one text',
    ),
    ...faultIf(language !== undefined && !isLanguage(language), 'language', 'must be a language code, such as “de”'),
    ...emailFaults.map(({ field, problem }) => ({ field: `email.${field}`, problem })),
  ];
}

function lintText(template: Template, { label, body }: TemplateText): DefinitionFaults {
  const names = variablesOf(template).map(({ name }) => name);
  const checkField = (
    field: string,
    source: string,
    isRequired: boolean,
    findContentProblem: () => string | undefined,
  ): DefinitionFaults => {
    const lengthFaults = (isRequired ? checkText : checkLength)(field, source, MAX_SOURCE_CHARS);
    if (lengthFaults.length > 0) return lengthFaults;
    const problem = syntaxProblem(source, names) ?? findContentProblem();
    return problem === undefined ? [] : [{ field, problem }];
  };
  return [
    ...checkField('label', label, hasLabel(template), () => labelProblem(label, names)),
    ...checkField('body', body, template.body !== '', () => problemInAnyVariant(body, names, markupProblem)),
  ];
}

/** A Mustache token is `[type, value, start, end, children]`. Only sections, `#` and `^`, have children. */
const flattenTokens = (tokens: TemplateSpans): TemplateSpans =>
  tokens.flatMap((token) => [token, ...(Array.isArray(token[4]) ? flattenTokens(token[4]) : [])]);

/** The variables that control the optional sections of a valid text. */
export const conditionsIn = (source: string): readonly string[] => [
  ...new Set(flattenTokens(tokensOf(source)).flatMap(([type, name]) => (type === '#' || type === '^' ? [name] : []))),
];

function syntaxProblem(source: string, names: readonly string[]): string | undefined {
  try {
    return flattenTokens(tokensOf(source))
      .map((token) => tokenProblem(token, names))
      .find(Boolean);
  } catch (error) {
    // The library throws plain errors, which differ only in their messages.
    const [, state, name] = /^Error: (Unclosed|Unopened) section "(.*)"/s.exec(String(error)) ?? [];
    if (state === 'Unclosed') return `needs {{/${name}}} to end the optional part`;
    return state === 'Unopened' ? `has {{/${name}}} without {{#${name}}} before it` : 'has {{ without }} after it';
  }
}

function tokenProblem([type, value]: TemplateSpans[number], names: readonly string[]): string | undefined {
  const isComment = type === '!';
  if (isComment) return undefined;
  const isPartialOrDelimiterChange = type === '>' || type === '=';
  if (isPartialOrDelimiterChange) return `can’t use {{${type}…}}`;
  if (type === 'text') {
    const singleBraced = names.find((name) => value.includes(`{${name}}`));
    return singleBraced && `needs two braces on each side: {{${singleBraced}}}`;
  }
  // A template that offers one `{{field.…}}` variable accepts the name of any field.
  const isKnown = names.includes(value) || (isNamedField(value) && names.some(isNamedField));
  return isKnown ? undefined : `has the unknown variable {{${value}}}`;
}

function labelProblem(label: string, names: readonly string[]): string | undefined {
  if (/[\r\n]/.test(label)) return 'must be one line';
  const [tooLong] = checkLength('', label.replace(/\{\{.*?\}\}/g, ''), MAX_LABEL_CHARS);
  return tooLong?.problem ?? problemInAnyVariant(label, names, labelMarkupProblem);
}

/**
 * Markup can break when an optional section is left out, such as one that holds the closing `*`. So this checks the
 * text with all variables set, with all conditions empty, and with each condition empty in turn.
 */
function problemInAnyVariant(
  source: string,
  names: readonly string[],
  problemOf: (markup: string) => string | undefined,
): string | undefined {
  const conditions = conditionsIn(source);
  return [[], conditions, ...conditions.map((name) => [name])]
    .map((emptyNames: readonly string[]) => {
      const values = new Map(
        [...names, ...conditions].map((name): [string, VariableValue] => [name, emptyNames.includes(name) ? [] : ['']]),
      );
      return problemOf(outlineOf(source, values).markup);
    })
    .find(Boolean);
}
