import type { ReactElement } from 'react';
import type { RulesView } from '../../../../src/app/contract';
import { openSpaceDefinitions } from '../api';
import { AppLink } from '../frame/app-link';
import { to } from '../frame/destinations';
import { approvalHistoryTexts as texts } from '../texts/approval-history';

/** Names the version of the definition that an approval has, as a link for those who may read it. */
export function RulesLine({ id, name, version, opensIn }: RulesView): ReactElement {
  const label = texts.version(name, version);
  return (
    <p className="secondary">
      {texts.rules}
      {opensIn === undefined ? label : null}
      {opensIn === 'settings' ? <AppLink to={to.definitionVersion(id, version)}>{label}</AppLink> : null}
      {typeof opensIn === 'object' ? (
        <button
          type="button"
          className="link"
          onClick={() => openSpaceDefinitions(opensIn, `${id}/versions/${version}`)}
        >
          {label}
        </button>
      ) : null}
    </p>
  );
}
