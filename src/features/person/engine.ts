import type { AccountId } from '../../base/shared/brand';
import type { Lazy } from '../module';
import type { PlacesView } from './contract';

/** One record or setting that depends on a person. */
export type Mention = {
  readonly person: AccountId;
  /** `pool-group` means that the person is in the pool only through a group, which Jira manages. */
  readonly kind: 'approval' | 'definition' | 'pool' | 'pool-group';
  readonly id: string;
  /** True if deactivating the person would leave the approval stuck, or keep the definition from starting. */
  readonly isEssential?: boolean;
  /** True if the person needs no license for it, so a portal customer will do. */
  readonly admitsCustomer?: boolean;
};

/** `isCut` means that there were too many records to read them all. */
export type Mentions = { readonly mentions: readonly Mention[]; readonly isCut: boolean };

export type PersonReferences = {
  /** The engine's part of a person's page. It shows only titles that the calling admin can open. */
  findForPerson(person: AccountId): Promise<Partial<PlacesView>>;
  /** Everyone the engine depends on. It makes no call to Jira or Confluence. */
  listMentions(): Promise<Mentions>;
};

export type EngineWithPersonReferences = { readonly personReferences: Lazy<PersonReferences> };
