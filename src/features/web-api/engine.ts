import type { Lazy } from '../module';
import type { ApiRoute } from './endpoint';

export type EngineWithApi = {
  readonly webApi: {
    /** The permissions that a token can be granted. */
    readonly scopes: readonly string[];
    readonly routes: Lazy<readonly ApiRoute[]>;
  };
};
