import type { TemplateText } from '../core/wording';
import { describeFields, type FieldVariable, SUBJECT_VARIABLES } from './subject-variables';
import type { Variable, VariableValue } from './variables';

/**
 * A catalog declares an engine's types of message, each with a default text and the variables that it may use. The
 * template editor lists `templates`, and the engine calls `say` to begin a message.
 */

type Entry<Name> = TemplateText & {
  /** The name shown in the editor, such as "Request to a delegate". */
  readonly name: string;
  /** The audience shown in the editor, such as "Approver". */
  readonly reader: string;
  readonly variables: readonly Name[];
  /**
   * Another type, whose edited text this one inherits until it is edited itself. This entry must have all of that
   * type's variables.
   */
  readonly follows?: string;
  /** Set if the text only draws messages that are already stored. The editor doesn't list it. */
  readonly isRetired?: boolean;
  /** Overrides the catalog's setting. */
  readonly isForPages?: boolean;
  /**
   * Restricts the message to one surface. By default it is used for direct messages and email. Replies and comments
   * have no label.
   */
  readonly only?: 'slack' | 'email' | 'channel' | 'reply' | 'comment';
  /** Sample content for previews. `about` follows the label of a message that has no work item or page. */
  readonly example?: {
    readonly about?: string;
    /** Set if the message's readers see less than an account with access does. */
    readonly reader?: 'external' | 'hidden' | 'unconfirmed';
    /** Overrides example values that wouldn't suit this message. */
    readonly values?: Readonly<Record<string, string>>;
    /** The variables that are off until the admin turns them on. */
    readonly without?: readonly string[];
    /** Set if the example only makes sense for a page. */
    readonly isPage?: boolean;
    readonly hasExcerpt?: boolean;
    readonly facts?: readonly string[];
    readonly buttons?: readonly string[];
    readonly link?: string;
  };
};

/** One type of message with its default text. The id is stored and exported, so it never changes. */
export type Template = Omit<Entry<string>, 'variables'> & {
  readonly id: string;
  readonly variables: Readonly<Record<string, Variable>>;
  readonly fields?: readonly FieldVariable[];
  readonly followsTitlesOnly?: boolean;
  /** The variants and end states that the editor shows under this message. */
  readonly cases?: readonly (SpecialCase & { readonly isEndState: boolean })[];
  /** Set for a main message, which the editor lists first. Its `cases` are only the variants. */
  readonly main?: { readonly rank: number; readonly cases: readonly SpecialCase[] };
};

/** A template that replaces a message in one situation. */
type SpecialCase = { readonly id: string; readonly name: string };

/** For each message, the short names of the special cases that stand under it and have no row of their own. */
type CaseNames<Type extends string> = { readonly [Parent in Type]?: { readonly [Case in Type]?: string } };

type Listing<Type extends string> = {
  /** Whether the messages can be about a page, so that Confluence can have its own texts. */
  readonly isForPages?: boolean;
  /** The field values that the engine supplies with each message about a subject. */
  readonly fields?: readonly FieldVariable[];
  /** Whether the setting "Titles only" keeps the excerpt and those values out of Slack. */
  readonly followsTitlesOnly?: boolean;
  /** The messages that the editor lists first, in its order. */
  readonly main?: readonly Type[];
  /** What is sent instead of a message in one situation. */
  readonly variants?: CaseNames<Type>;
  /** What a message turns into after it was sent. */
  readonly endStates?: CaseNames<Type>;
};

/** A template with the values for one reader. */
export type Statement = { readonly template: Template; readonly values: Readonly<Record<string, VariableValue>> };

type Variables = Readonly<Record<string, Variable>>;

export type CatalogEntries<V extends Variables> = Readonly<Record<string, Entry<keyof V & string>>>;

export type ValuesOf<V extends Variables> = { readonly [Name in keyof V]?: Parameters<V[Name]['toPhrase']>[0] };

export type TemplateCatalog<Type extends string = never, V extends Variables = Variables> = {
  readonly templates: readonly Template[];
  /** Pairs the template of this type with its values. Ignores values that the template does not list. */
  say(type: Type, values?: ValuesOf<V>): Statement;
};

/** Defines an engine's message templates. Their IDs are `<prefix>.<type>`. */
export function defineCatalog<V extends Variables, Type extends string>(
  prefix: string,
  variables: V,
  entries: Readonly<Record<Type, Entry<NoInfer<keyof V & string>>>>,
  { isForPages, fields, followsTitlesOnly, main = [], variants = {}, endStates = {} }: Listing<NoInfer<Type>> = {},
): TemplateCatalog<Type, V> {
  function casesIn(names: CaseNames<Type>, type: string): readonly SpecialCase[] {
    const caseNames = new Map(Object.entries<object | undefined>(names)).get(type) ?? {};
    return Object.entries(caseNames).map(([caseType, name]) => ({ id: `${prefix}.${caseType}`, name }));
  }

  function placeOf(type: string): Pick<Template, 'main' | 'cases'> {
    const mainTypes: readonly string[] = main;
    const rank = mainTypes.indexOf(type);
    return {
      main: rank < 0 ? undefined : { rank, cases: casesIn(variants, type) },
      cases: [
        ...casesIn(variants, type).map((each) => ({ ...each, isEndState: false })),
        ...casesIn(endStates, type).map((each) => ({ ...each, isEndState: true })),
      ],
    };
  }

  const toTemplate = (type: string, entry: Entry<string>): Template => ({
    ...entry,
    id: `${prefix}.${type}`,
    follows: entry.follows && `${prefix}.${entry.follows}`,
    isForPages: entry.isForPages ?? isForPages,
    fields,
    followsTitlesOnly,
    variables: Object.fromEntries(Object.entries(variables).filter(([name]) => entry.variables.includes(name))),
  });

  let templates: readonly Template[] | undefined;
  return {
    get templates() {
      templates ??= Object.entries<Entry<string>>(entries).map(([type, entry]) => ({
        ...toTemplate(type, entry),
        ...placeOf(type),
      }));
      return templates;
    },
    say(type, rawValues = {}) {
      const template = toTemplate(type, entries[type]);
      const values = Object.entries(template.variables).map(([name, { toPhrase }]): [string, VariableValue] => {
        const value = rawValues[name];
        return [name, value === undefined ? undefined : toPhrase(value)];
      });
      return { template, values: Object.fromEntries(values) };
    },
  };
}

export const hasLabel = ({ only }: Pick<Template, 'only'>): boolean => only !== 'reply' && only !== 'comment';

/** Whether the message is about one work item or page. All other templates set `example.about`. */
export const hasSubject = ({ example }: Template): boolean => example?.about === undefined;

/** A flag has no text; it only turns an optional section on or off. */
export type VariableView = {
  readonly name: string;
  readonly description: string;
  readonly isFlag: boolean;
  readonly isEnglish: boolean;
};

/** All variables that a site's text may use. A template's own variable hides a general one of the same name. */
export function variablesOf(template: Template): readonly VariableView[] {
  const templateVariables = Object.entries(template.variables).map(
    ([name, variable]) => [name, { ...variable, isFlag: variable.example === 'flag' }] as const,
  );
  const subjectVariables = hasSubject(template)
    ? [...Object.entries(SUBJECT_VARIABLES), ...describeFields(template.fields ?? [])]
    : [];
  return [...templateVariables, ...subjectVariables.filter(([name]) => !(name in template.variables))].map(
    ([name, { description, isFlag = false, isEnglish = false }]) => ({ name, description, isFlag, isEnglish }),
  );
}
