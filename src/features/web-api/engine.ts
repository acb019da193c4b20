import type { Lazy } from '../module';
import type { ApiRoute } from './endpoint';
import type { UnversionedHandler } from './web-api';

export type EngineWithApi = {
  readonly webApi: {
    /** The permissions that a token can be granted. */
    readonly scopes: readonly string[];
    readonly routes: Lazy<readonly ApiRoute[]>;
    /**
     * Handles requests to the base URL, without a path such as `/v1`. Only the approvals engine provides this. The
     * site's one unnamed token (see `tokens.ts`) has exactly these `scopes`.
     */
    readonly unversioned: { readonly scopes: readonly string[]; readonly handler: Lazy<UnversionedHandler> } | null;
  };
};
