import type { AccountId, Instant } from '../../../base/shared/brand';
import type { NamedMention } from '../../people/core/mentions';
import type { Tree } from '../content/tree';
import type { Archive, SpaceRef } from './archives';

export const SUBJECT_KINDS = ['work-item', 'page'] as const;

/** A work item or page. `id` is the product's own id, which survives moves and renames. */
export type Subject = {
  readonly kind: (typeof SUBJECT_KINDS)[number];
  readonly id: string;
  /** Empty for pages. */
  readonly key: string;
  readonly title: string;
  readonly url: string;
  /** The key of its project or space. */
  readonly container: string;
  /**
   * The project or space ID, which survives a key change.
   * Only in format 2 and earlier, an approval lacks it and `containerName` until the next read.
   */
  readonly containerId?: string;
  /** The name of a page's space. */
  readonly containerName?: string;
};

export type SubjectName = Pick<Subject, 'key' | 'title'>;

export type SubjectKey = Pick<Subject, 'kind' | 'id'>;

/** A single string for index rows and keys. */
export const subjectRef = (subject: SubjectKey) => `${subject.kind}:${subject.id}`;

/**
 * Values that conditions can test: `project`, `type`, `status`, `label`, `priority`, `space` and `field:<id>`. Facts
 * without a value are omitted. The IDs of a space, a status, an option, and the like are under `id:<fact>`.
 */
export type SubjectFacts = Readonly<Record<string, readonly string[]>>;

/** The state of a subject before one of its changes. */
export type PastState = {
  /** The id of the change. */
  readonly id: string;
  readonly at: Instant;
  readonly by?: AccountId;
  /** Omitted if the change created the subject. */
  readonly facts?: SubjectFacts;
};

/** A change reported by an event. Used when the product keeps no history of that kind of change. */
export type ReportedChange = Omit<PastState, 'facts'> & {
  readonly added: SubjectFacts;
  readonly removed: SubjectFacts;
};

/** A user or group field of a work item. */
export type PeopleField = { readonly users: readonly AccountId[]; readonly groups: readonly string[] };

/** People who may be excluded from approving their own work. */
export type InvolvedPeople = {
  readonly assignee?: AccountId;
  readonly reporter?: AccountId;
  readonly 'last-editor'?: AccountId;
};

/** Everything the engine needs to know about a subject. */
export type SubjectState = {
  readonly subject: Subject;
  readonly facts: SubjectFacts;
  /** True for a work item in the status category Done. */
  readonly isClosed: boolean;
  readonly closedSince?: Instant;
  /** Set if the subject is archived, or if its space was when Baton last heard of it. */
  readonly archive?: Archive;
  readonly involved: InvolvedPeople;
  /** Only a page has an owner, and it may have none. */
  readonly owner?: AccountId;
  /** Who created the page. */
  readonly creator?: AccountId;
  readonly peopleFields: Readonly<Record<string, PeopleField>>;
  readonly content: SubjectContent;
};

/** The largest page that Baton can compare within a function's memory, in Confluence's storage format. */
export const MAX_PAGE_MB = 2;
/** Baton reads one more than this, so a longer list may have been cut. */
export const MAX_ATTACHMENTS = 4_999;
export const OVER_PAGE_LIMITS = `over ${MAX_PAGE_MB} MB of text and formatting or over ${MAX_ATTACHMENTS} attachments`;

export type AttachedFile = {
  readonly id: number;
  readonly name: string;
  /** The IDs of later uploads of the same picture, which aren't listed as files of their own. */
  readonly repeats?: readonly number[];
  /** Missing for an app's file, and if Jira doesn't say. */
  readonly uploadedBy?: AccountId;
  readonly uploadedAt?: Instant;
  readonly isFromApp?: boolean;
};

/** `id` and `version` are those of the attachment. */
export type Upload = {
  readonly id: string;
  readonly name: string;
  readonly version: number;
  readonly uploadedBy?: AccountId;
  readonly uploadedAt?: Instant;
};

/** The other pages whose text a page shows. Only the first few are named. */
export type IncludedPages = { readonly titles: readonly string[]; readonly count: number };

export type PageIdentity = { readonly id: string; readonly title: string; readonly spaceKey: string };

/**
 * The content that approvers decide on. Its parts are the `title` and `body` of a page, or the fields of a work item.
 */
export type SubjectContent = {
  readonly version?: number;
  /** When that version was created. Unlike its number, this survives the deletion of an earlier version. */
  readonly versionAt?: Instant;
  /** Set for a live doc, whose text changes before it gets a new version. */
  readonly isLive?: boolean;
  /** The editor chose not to notify watchers. */
  readonly minor?: boolean;
  /** The readable text of each part, with one line per list entry. People appear as `personToken`s. */
  readonly parts: Readonly<Record<string, string>>;
  /** The undecoded text of the parts that Jira encodes, such as "14,400" for "4h". */
  readonly encoded?: Readonly<Record<string, string>>;
  /** The trees that `parts` were rendered from. A part without a tree is plain text. */
  readonly trees?: Readonly<Record<string, Tree>>;
  /** Used to recognize a page's references to itself. */
  readonly page?: PageIdentity;
  readonly included?: IncludedPages;
  /** The page is over `MAX_PAGE_MB` or `MAX_ATTACHMENTS`, so its body is only a checksum. */
  readonly isTooLarge?: boolean;
  /** The names of a work item's fields, by ID. */
  readonly names?: Readonly<Record<string, string>>;
  /** The version of each attachment that a page embeds, by file name. */
  readonly files?: Readonly<Record<string, string>>;
  /** The latest upload of each of those attachments. */
  readonly uploads?: readonly Upload[];
  /** The files that a page lists with the macro Attachments. Missing if it has no such macro. */
  readonly listedFiles?: readonly Upload[];
  /** The work item's custom fields of Jira's type Number, apart from story points. They may be empty. */
  readonly numberFields?: readonly string[];
  /** The work item's fields that change without an edit, such as an SLA. */
  readonly unwatchable?: readonly string[];
  /** A work item's files, oldest first. */
  readonly attachments?: readonly AttachedFile[];
  /** The parts as the product returned them, which the schemes `text` and `formatted-text` hash. */
  readonly sources?: Readonly<Record<string, unknown>>;
  /** The IDs of each field's options, components, or other list values. */
  readonly valueIds?: Readonly<Record<string, readonly string[]>>;
  /**
   * The erased accounts that appear in the subject. They stay in the content so that its hash doesn't change, but any
   * text taken from it goes through `withoutErased`.
   */
  readonly erased?: readonly AccountId[];
  /** The people whom a work item's texts mention by name. A page's mentions have no names. */
  readonly mentions?: readonly NamedMention[];
};

/**
 * The result of reading a subject as a person. It proves that they have access, and includes text to show them.
 */
export type ShownSubject = {
  readonly subject: Subject;
  readonly text: string;
  /** In the person's language. They can tell that a condition may hold, but must decide nothing. */
  readonly shownFacts: SubjectFacts;
  readonly version?: number;
  readonly versionAt?: Instant;
};

export type SubjectWithHistory = {
  readonly state: SubjectState;
  /** Latest changes, newest first. */
  readonly past: readonly PastState[];
  /** The time of a page's last edit, which `past` doesn't include. */
  readonly editedAt?: Instant;
  /** The reporter of a work item, or the owner and the author of a page. */
  readonly owners: readonly AccountId[];
};

export type PartFingerprint = {
  readonly hash: string;
  readonly name?: string;
  /** Used to tell whether a change affects the visible text. */
  readonly textHash?: string;
  readonly excerpt: string;
  /** Set if the excerpt was removed, because its page version may have been deleted. */
  readonly isUnquoted?: true;
  /** Only for a page's body. Like the excerpt, it is shown but not hashed. */
  readonly included?: IncludedPages;
  /** The IDs of a field's options or components, by which their deletion is told from an edit. Not hashed. */
  readonly valueIds?: readonly string[];
  /** Only for labels: each is a four-character hash, followed by as much of the label as fits. */
  readonly passages?: readonly string[];
};

/** The ways of hashing content, oldest first. */
export const SCHEMES = ['text', 'formatted-text', 'tree-1', 'tree-2'] as const;

export type Scheme = (typeof SCHEMES)[number];

export const isTreeScheme = (scheme: Scheme | undefined): boolean => scheme === 'tree-1' || scheme === 'tree-2';

/** The content that was decided on. `digest` identifies the whole content. */
export type Fingerprint = {
  readonly digest: string;
  readonly version?: number;
  /** Deleting a page version renumbers later ones. This is the highest number that surely isn't after this content. */
  readonly renumbered?: number;
  readonly parts: Readonly<Record<string, PartFingerprint>>;
  /** Short hashes of `SubjectContent.files`. */
  readonly files?: Readonly<Record<string, string>>;
  /** The hash of a page's body without the versions of its files, which verifies a read of an earlier version. */
  readonly bodyHash?: string;
  /** The files that someone approved after a watched file had changed. `attachments.ts` explains the members. */
  readonly laterFiles?: { readonly mark: string; readonly suffix: string };
  /** The IDs of new files that are no edit, because of who attached them, or when. */
  readonly excusedFiles?: readonly number[];
  /**
   * The other number fields that are watched, each with the hash that stands for it in the digest. That hash stays when
   * the part takes on a harmless new value, so that the digest does too.
   */
  readonly numbers?: Readonly<Record<string, string>>;
  readonly scheme?: Scheme;
  /**
   * The digest without the implied parts, or else in the scheme `tree-1`.
   * Only in format 2 and earlier, an approval has such a digest to compare it with.
   */
  readonly formerDigest?: string;
  /** Only in format 2 and earlier, an approval has no `scheme`, and this tells the two text schemes apart. */
  readonly formatted?: boolean;
};

export const PASSAGE_HASH_CHARS = 4;

export type ContentChange = {
  readonly part: string;
  /** The name that the field had when it changed. */
  readonly name?: string;
  readonly before: string;
  readonly after: string;
  /**
   * How much `before` and `after` quote. Undefined: the whole part. `passage`: the only changed passage. `passages`:
   * the most important of several. `structure`: the change is not visible in the text. `unquoted`: nothing, because
   * the page version may have been deleted.
   */
  readonly extent?: 'passage' | 'passages' | 'structure' | 'unquoted';
};

/** Defines which parts count when content is compared. */
export type ContentPolicy = {
  /** Field ids of a work item, or `title` and `body` of a page. Empty means summary, description, title and body. */
  readonly parts: readonly string[];
  readonly ignoreWhitespace: boolean;
  /** Also watches the files of a work item that were there to be approved. */
  readonly files?: boolean;
  /**
   * The fields that are watched without being listed. Of `numbers`, only those with a value are. A policy that has this
   * member also watches a work item's new files, and the files that a page lists.
   */
  readonly implied?: {
    readonly parts: readonly string[];
    readonly numbers: readonly string[];
    /** A secret in the digest. Readers from outside get the digest, and could otherwise try amounts until one fits. */
    readonly salt?: string;
  };
};

/** A change that Baton makes to a subject. */
export type Effect =
  /** `via` is the name of the transition. */
  | { readonly type: 'transition'; readonly to: string; readonly via?: string; readonly ids?: readonly string[] }
  | {
      readonly type: 'set-field';
      readonly field: string;
      readonly value: string;
      readonly ids?: readonly string[];
      readonly valueIds?: readonly { readonly name: string; readonly id: string }[];
    }
  | { readonly type: 'add-label'; readonly label: string }
  /** If `public` is set, customers of a service project can read the comment too. */
  | { readonly type: 'comment'; readonly text: string; readonly public?: boolean };

/** What an event proves about a change. Anything that is missing here may have changed, and may have any value. */
export type Edit = {
  /** The IDs of all fields that changed. A page has `body` and `labels`. */
  readonly fields?: readonly string[] | undefined;
  /** Some of the facts after the change. A fact without a value has an empty list. */
  readonly facts?: SubjectFacts | undefined;
  /** For some of the facts that changed, all values that were added or removed. */
  readonly toggled?: SubjectFacts | undefined;
  /** The title of a page after the change. */
  readonly title?: string | undefined;
};

export type KnownSubjectEvent =
  | {
      readonly type: 'subject-changed';
      readonly subject: SubjectKey;
      /** The key of the subject's project or space, if the event includes it. */
      readonly container?: string | undefined;
      readonly containerId?: string | undefined;
      /** The person or app that made the change. */
      readonly by?: AccountId | undefined;
      /** The id of the work item or page that the subject was copied from. */
      readonly copyOf?: string | undefined;
      /** The work item's property values, keyed by the paths that the manifest lists for the trigger. */
      readonly properties?: Readonly<Record<string, unknown>> | undefined;
      /** The change as the event reports it, only for pages. For work items, Baton reads the history instead. */
      readonly told?: ReportedChange;
      readonly edit?: Edit | undefined;
      /** Set if the event must start no approval, as for a Jira attachment, which an update reports with more facts. */
      readonly startsNothing?: boolean;
      /** Set if a search stands in for an event that may have been lost. It covers the changes since this time. */
      readonly missedSince?: Instant | undefined;
    }
  | { readonly type: 'subject-deleted'; readonly subject: SubjectKey; readonly dedupeKey: string }
  /** Jira sends no events for the work items of a deleted project. */
  | { readonly type: 'project-deleted'; readonly project: string; readonly projectId?: string | undefined };

/** Neither product sends events for the subjects of a space that is archived or restored. */
export type SpaceArchiveEvent = {
  readonly type: 'space-archive-reported';
  readonly space: SpaceRef;
  readonly isArchived: boolean;
};

/** Events that Baton does not handle are `unsupported`, not errors. */
export type SubjectEvent =
  KnownSubjectEvent | SpaceArchiveEvent | { readonly type: 'unsupported'; readonly eventType: string };

/** The number of characters of each part that a fingerprint stores. */
export const EXCERPT_CHARS = 200;
