export type TokenView<Scope = string> = {
  id: string;
  name: string;
  scopes: readonly Scope[];
  createdAt: number;
  createdBy: string;
  /** True if the token's creator is no longer an admin. */
  isOrphaned: boolean;
  /** True if the token's requests are refused because its creator is no longer an admin. */
  isStopped?: boolean;
  expiresAt: number;
};

export type ApiView<Scope = string> = {
  url: string;
  now: number;
  tokens: readonly TokenView<Scope>[];
};
