import { APP_ACCOUNT } from '../atlassian/people';
import type { Manifest, UiModule } from '../forge/manifest';
import type { Sandbox } from '../model';

/** The response of `GET /sandbox/world`: the current people and contents of the sandbox. */
export function presentWorld(sandbox: Sandbox, manifest: Manifest) {
  const { site, spaces, fieldValues } = sandbox.world;
  return {
    site,
    fieldValues,
    spaces: sandbox.confluence.spaces().map((space) => ({ ...spaces.find(({ id }) => id === space.id), ...space })),
    ...sandbox.jira.directory(),
    /** The account that restrictions must include for the app. */
    app: { accountId: APP_ACCOUNT.accountId, name: APP_ACCOUNT.name },
    workspaces: sandbox.slack.workspaces(),
    surfaces: manifest.ui.map(
      ({ type, key, place, title, route, sections, contentPropertyKey, displayConditions }) => ({
        type,
        key,
        place,
        title,
        route,
        sections,
        contentPropertyKey,
        isShown: isMet(displayConditions, sandbox),
      }),
    ),
    isReinstalled: sandbox.isReinstalled(),
    past: sandbox.past(),
    now: sandbox.clock.now(),
    url: sandbox.url,
  };
}

/** Display conditions only hide a module. Its resolver can still be called. */
function isMet(conditions: UiModule['displayConditions'], { jira }: Sandbox): boolean {
  if (conditions === undefined) return true;
  const { propertyKey, objectName, value } = conditions.entityPropertyEqualTo;
  return String(Object(jira.appProperty(propertyKey))[objectName]) === value;
}
