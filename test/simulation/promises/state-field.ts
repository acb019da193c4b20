/** What the field "Baton approval" may read where it has other words than the lozenge. */
const IN_FIELD: readonly (readonly [lozenge: RegExp, field: RegExp])[] = [
  [/, (not final yet|final at )/, /^Not final yet$/],
  [/^Approved \(direct request\)(, changed since|, renewal open)?$/, /^Direct request accepted$/],
  [/^Approved, renewal open$/, /^Approved$/],
  [/^Vote closed, (changed since|renewal open)$/, /^Vote closed$/],
  [/^Waiting, content changed$/, /^Waiting for approval$/],
  [/^Approval no longer valid$/, /^No longer valid$/],
  // Baton can't write to a work item that it can't read.
  [/^Baton can’t check/, /./],
];

/** Returns the broken promise if a work item's field and its lozenge show different states. */
export function compareFieldWithLozenge(field: string | undefined, lozenge: string | undefined): string[] {
  const agrees =
    field === lozenge || IN_FIELD.some(([shown, stored]) => shown.test(lozenge ?? '') && stored.test(field ?? ''));
  return agrees ? [] : [`the field says ${field}, and the lozenge says ${lozenge}`];
}
