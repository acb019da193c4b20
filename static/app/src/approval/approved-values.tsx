import type { TextWithPeople } from '../../../../src/base/shared/text/with-people';
import type { PeopleNames } from '../people/people';
import { textOf } from './history-text';

/** The approved values of a work item, or the approved version of a page. */
export function ApprovedValues({ lines = [], people }: { lines?: readonly TextWithPeople[]; people: PeopleNames }) {
  return [...new Set(lines.map((text) => textOf({ text }, people)))].map((line) => (
    <div key={line} className="subtle">
      {line}
    </div>
  ));
}
