import type { CustomText, Revision } from '../../messaging/core/wording';
import type { Template, VariableView } from '../../messaging/templates/catalog';
import type { TextRun } from '../../messaging/templates/markup';

export type { CustomText, Revision };

export type TemplateView = Pick<
  Template,
  'id' | 'name' | 'reader' | 'only' | 'main' | 'cases' | 'isRetired' | 'follows'
> & {
  group: string;
  /** The message's label as a reader might see it. */
  title: string;
  /** The message's body as a reader might see it, in one line. */
  example: string;
  hasLabel: boolean;
  /** Whether the message is about a single work item or page. */
  hasSubject: boolean;
  variables: readonly VariableView[];
  /** The site's text for the template that this one follows, or else the default. */
  standard: CustomText;
  /** The site's custom text. Omitted while the site uses the default. */
  custom?: CustomText;
  revision: number;
  /** Set if the message can be about a page. Without a `custom` text, Confluence uses Jira's. */
  confluence?: { id: string; custom?: CustomText; revision: number };
};

export type MessagePreview = {
  surface: 'slack' | 'email' | 'comment';
  headline: string;
  body: readonly (readonly TextRun[])[];
  excerpt: string;
  facts: readonly string[];
  /** Set if the setting "Titles only" keeps the excerpt and the fields' values out of this message. */
  isTitlesOnly?: boolean;
  /** The labels of the Slack buttons, or of the link in an email. */
  actions: readonly string[];
};

export type TemplatePreview = {
  messages: readonly MessagePreview[];
  /** The variables that control conditional parts of the text. */
  conditions: readonly { name: string; isOn: boolean }[];
};

export type TestResult = {
  surface: 'slack' | 'email';
  result: 'sent' | 'unreachable' | 'failed';
  /** Set if the admin is unreachable in Slack because no workspace works. */
  cause?: 'not-set-up' | 'disconnected';
};
