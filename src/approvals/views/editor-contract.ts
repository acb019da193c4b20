import type { ComparedLine } from '../../base/runtime/change-log';
import type { Fault, Plain } from '../../base/shared/answer';
import type { FieldUse } from '../../base/shared/fields';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { NoticeView } from '../../features/history/contract';
import type { ItemView } from '../../features/site-file/contract';
import type { DefinitionDraft, StepDefinition } from '../core/definition';
import type { DecisionSurface } from '../core/model';
import type { OwningSpace } from '../core/owning-space';
import type { AwayView, DefinitionSummary } from './contract';

/** A definition as it is exported, imported and edited. A new one has no `id`. */
export type DefinitionForm = Plain<Omit<DefinitionDraft, 'id'>>;

/** The space whose admins manage a definition. */
export type SpaceOfDefinition = OwningSpace;

/** A definition in a settings list. `space` is omitted for a site definition. */
export type DefinitionRow = DefinitionSummary & {
  space?: SpaceOfDefinition;
  startWhen?: DefinitionForm['startWhen'];
  /** Who each step asks. */
  flow: readonly Pick<DefinitionForm['steps'][number], 'asks' | 'quorum' | 'together'>[];
};

export type GateChoice = Pick<DefinitionRow, 'id' | 'name' | 'description' | 'archived' | 'space'>;

/** `chosen` is the definition of the saved workflow rule, if it still exists. */
export type GateChoices = { definitions: readonly GateChoice[]; chosen?: GateChoice };

export type DefinitionView = {
  id: string;
  version: number;
  archived: boolean;
  form: DefinitionForm;
  space?: SpaceOfDefinition;
  /** Set only if the call asked for a version. */
  latestVersion?: number;
};

export type VersionRow = {
  version: number;
  /** Omitted if the save has no audit entry. `by` is omitted if Baton made the change. */
  saved?: { at: number; by?: string };
  /** False for a version that was replaced before Baton kept versions. */
  isKept: boolean;
  /** Unless the version before it is kept too, these are the lines that were logged at the time, if any. */
  changes?: readonly (ComparedLine & { arePeople?: boolean })[];
};

export type DefinitionVersions = { name: string; latestVersion: number; rows: readonly VersionRow[]; cursor?: string };

export type SpacePolicy = { allowsExternal: boolean };

export type SpaceDefinitionsView = SpacePolicy & { space: SpaceOfDefinition; allowsDirect: boolean };

/** A Slack workspace, with the channels that a space's admin can choose. */
export type SpaceChannels = { teamId: string; name: string; isDefault: boolean; channels: readonly NamedChoice[] };

/** The settings of direct requests. `watched` are the fields that are watched besides the title and the text. */
export type DirectView = { isOn: boolean; details: readonly string[]; watched: readonly string[] };

export type GalleryItem = {
  key: string;
  group: 'pages' | 'service' | 'sign-offs';
  title: string;
  about: string;
  /** The paths of fields that still have to be filled in, each with a prompt. */
  /** `copies` are the other paths that take the same answer. A proposed value isn't empty, but should be checked. */
  blanks: readonly { field: string; copies?: readonly string[]; choose: string; isProposed?: true }[];
  form: DefinitionForm;
};

export type NamedChoice = { id: string; name: string };

/** The result of a dry run, which sends and stores nothing. */
/** Whether Baton could make the changes that an approval leads to. */
export type WritesView = {
  /** Says what was tried, such as in which status, or why nothing was. */
  summary: string;
  /** `outcome` is set for an action. `isWarning` means that the change would fail, or might be the wrong one. */
  lines: readonly { outcome?: 'approved' | 'rejected'; what: string; text: string; isWarning: boolean }[];
};

export type DryRunView = {
  subject: { key: string; title: string; url: string };
  /** Why the approval could not be started. Empty if nothing prevents it. */
  problems: readonly string[];
  /** In a preview, the field errors that starting with this input would cause. Each problem is a complete sentence. */
  faults?: readonly { field: string; problem: string }[];
  automatic: { defined: boolean; applies: boolean };
  /** Says that a channel will hear of the outcome. */
  newsNote?: string;
  /** Says whether the definition's rule would approve, or why not. If it `applies`, there are no `steps`. */
  rule?: { applies: boolean; text: TextWithPeople };
  /** Only in the editor's test. */
  writes?: WritesView;
  /** Only in the editor's test: the person who is assumed to request the approval. */
  requester?: string;
  steps: readonly {
    name: string;
    /** Steps with the same number run at the same time. */
    group: number;
    included: boolean;
    /** Set if the requester has to choose the approvers, which is also the case while the step is skipped. */
    isChosen?: true;
    /** Such as `Only if Amount is at least 5,000. Skipped for now: Amount is 4,800.` */
    condition?: TextWithPeople;
    /** Why this row of the step's table applies, such as `Department is Sales.` */
    row?: string;
    /** The quorum and the deadline as set in the definition. */
    terms?: Plain<Pick<StepDefinition, 'quorum' | 'deadline'>>;
    asks: string;
    quorum: string;
    /** Display text, such as `direct message` or `#releases in Acme`. */
    where: string;
    /** Even if the step uses a channel, people outside the channel's workspace are notified directly. */
    people: readonly {
      id: string;
      delegates: readonly string[];
      reachedBy: 'slack-message' | 'slack-channel' | 'email' | 'nobody';
      /** Set if the person can't open the subject, and therefore cannot decide. */
      cannotOpen?: boolean;
      /** Set if the person is asked because too few of the step's own approvers are left. */
      isInstead?: true;
      away?: AwayView;
    }[];
    excluded: readonly { id: string; because: string }[];
    /** Explains why the step would be stuck. */
    problem?: string;
    /** Says that the moderator of the step's vote couldn't break a tie. */
    tieWarning?: string;
    /** The due date if the step opened now. */
    dueAt?: number;
    reminders: readonly number[];
    escalations: readonly { at: number; to: string }[];
  }[];
};

/**
 * `open` and `changedAt` are keyed by definition ID. `isCut` means that counting stopped early, so more approvals may
 * be open. `changedAt` has no entry for a version that changed nothing.
 */
export type DefinitionActivity = {
  open: Readonly<Record<string, number>>;
  isCut: boolean;
  changedAt: Readonly<Record<string, number>>;
  /** The names of the deactivated people in each definition. */
  deactivated: Readonly<Record<string, readonly string[]>>;
  /** Their account IDs, by which the editor marks them. */
  deactivatedIds: Readonly<Record<string, readonly string[]>>;
  /** Why a space's definition can't start. */
  problems: Readonly<Record<string, string>>;
};

/** A test that hasn't passed yet. Without `problems`, it only takes time. */
export type TrialProgress = {
  kind: 'work-item' | 'page';
  /** A work item's key, or a page's address. `trial/start` takes it for another try. */
  reference: string;
  /** Each says what failed, and what to do. */
  problems: readonly string[];
  /** Baton has the admin's click, and waits for Jira or Confluence. */
  hasClick: boolean;
};

/** A test has passed once it is decided and no longer `unfinished`. Until then, only the admin who sent it sees it. */
export type TrialView =
  | { state: 'none' }
  | { state: 'waiting'; key: string; url: string; notice?: NoticeView; unfinished: TrialProgress }
  | { state: 'decided'; via: DecisionSurface; isEmailChosen: boolean; unfinished?: TrialProgress };

/** The caller's newest work item and page, and the kind of subject to test next, if the site has one left. */
export type TrialSuggestion = {
  key?: string;
  pageUrl?: string;
  hasConfluence: boolean;
  untested?: TrialProgress['kind'];
};

/** `people` is set if a step can take its approvers from the field. A field without `uses` isn't offered. */
export type FieldOption = NamedChoice & {
  people: boolean;
  isOneLine?: boolean;
  isNumberOrDate?: boolean;
  isNumber?: boolean;
  isGroup?: boolean;
  uses: readonly FieldUse[];
};

/**
 * Each of the `warnings` has the ID of a Jira field, or the name of an option. They don't prevent saving.
 * `isAboutValue` marks those about a value that Jira doesn't have, or that Baton can't check.
 */
export type DraftCheck = {
  faults: readonly Fault[];
  warnings?: readonly { id: string; text: string; isAboutValue?: true }[];
  /** Set if a file was checked, and could be read. */
  file?: ImportedFile;
};

/** A file's definition with this site's IDs. What is `missing` is blank in `form`, which can't be saved like that. */
export type ImportedFile = Pick<ItemView, 'missing' | 'notes'> & { form: DefinitionForm };
