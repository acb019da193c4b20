import * as z from 'zod/mini';
import { DELIVERY_MODES } from '../core/delivery';

export type Setting<T extends string | boolean = string | boolean> = {
  readonly schema: z.ZodMiniType<T>;
  /** Also used when a secret or a site file lacks the setting. */
  readonly default: NoInfer<T>;
  /** Its name in the audit log. */
  readonly label: string;
  /** The names of its choices in the audit log. */
  readonly choices?: Readonly<Record<NoInfer<T> & string, string>>;
};

const setting = <T extends string | boolean>(declared: Setting<T>): Setting<T> => declared;

/**
 * The message settings. The stored secret, the page's input, the audit log and the site file are all derived from this
 * table. The keys are stored, so they must never change.
 *
 * A new setting needs its `label` and `note` under `messages.switches` in `static/app/src/texts/slack.ts`.
 */
export const SLACK_SETTINGS = {
  /** If off, buttons link to the subject, where people sign in. */
  actWithoutLogin: setting({ schema: z.boolean(), default: true, label: 'Actions without login' }),
  /** If off, messages only link to the approval. */
  actionButtons: setting({ schema: z.boolean(), default: true, label: 'Action buttons' }),
  /** If on, Slack gets no description, page text, field value, or file name of an approval. */
  titlesOnly: setting({ schema: z.boolean(), default: false, label: 'Titles only' }),
  /** If on, a channel's request shows the comments on the decisions once its step is closed. */
  commentsInChannels: setting({ schema: z.boolean(), default: false, label: 'Comments in channels' }),
  /** The default for definitions. */
  delivery: setting({
    schema: z.enum(DELIVERY_MODES),
    default: 'direct',
    label: 'Delivery mode',
    choices: { direct: 'Direct messages', channel: 'Channel', both: 'Both' },
  }),
} satisfies Record<string, Setting>;

type Table = typeof SLACK_SETTINGS;
export type SlackSettings = { readonly [Key in keyof Table]: Table[Key]['default'] };
type Shape = { [Key in keyof Table]: z.ZodMiniType<SlackSettings[Key]> };

export const SETTING_KEYS = Object.keys(SLACK_SETTINGS) as readonly (keyof Table)[];

const mapSettings = (pick: (setting: Setting) => unknown) =>
  Object.fromEntries(SETTING_KEYS.map((key) => [key, pick(SLACK_SETTINGS[key])]));

export const DEFAULT_SETTINGS = mapSettings((each) => each.default) as SlackSettings;

/** The schema in which every setting is required. */
export const requiredSettings = () => mapSettings((each) => each.schema) as Shape;

/** The schema for input. A missing setting keeps its value. */
export const changedSettings = () => z.partial(z.object(requiredSettings()));

/** The schema for stored or exported settings, in which a missing setting gets its default. */
export const settingsWithDefaults = () => mapSettings((each) => z._default(each.schema, each.default)) as Shape;
