import type { PersonId } from '../../base/shared/brand';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import type { Approval } from '../core/model';
import type { Seat } from '../core/steps/seat';
import { changeFor, changeSentences } from '../notify/words/changed';
import type { ShownChangeView } from './contract';

export function toShownChangeView(approval: Approval, seat: Seat, viewer: PersonId): ShownChangeView | undefined {
  const change = changeFor(approval, seat, viewer);
  if (change === undefined) return undefined;
  const { heading, url, version, isSinceAsked } = change;
  return { heading, sentences: changeSentences(change).map(splitAtPeople), url, version, isSinceAsked };
}
