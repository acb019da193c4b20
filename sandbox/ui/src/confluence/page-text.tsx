import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import { z } from 'zod';
import type { AdfNode } from '../../../atlassian/adf';
import type { Body } from '../../../confluence/body';
import { type ConfluencePage, call } from '../api';
import { parseAdf } from '../document/adf';
import { AdfDocument, Document } from '../document/document';
import { parseStorage } from '../document/storage';
import { compare, type Tree } from '../document/tree';
import { Frame } from '../jira/frame';
import { hrefOfPage } from '../places';

type Props = { page: ConfluencePage; viewerId: string };
export type ExportType = 'pdf' | 'word' | 'other';

export const PARSERS = { storage: parseStorage, atlas_doc_format: parseAdf };

export const treeOf = ({ representation, value }: Body): Tree => PARSERS[representation](value).tree;

/** Confluence loads the frame again with each version of the page that it shows. */
export function Macro({ page, viewerId, isEditing = false }: Props & { isEditing?: boolean }): ReactElement {
  const query = { accountId: viewerId, contentId: page.id, isEditing: String(isEditing) };
  return <Frame key={page.version} title="Approvals macro" surface="sign-offs" query={query} minHeightPx={0} />;
}

/** One version of the page as its history shows it, or the differences between two versions. */
export function PageHistory({ page, viewerId, versions }: Props & { versions: readonly number[] }): ReactElement {
  const [from = 0, to] = versions;
  const [before, after] = [from, to ?? from].map((number) => page.bodies[number - 1]);
  return (
    <>
      <header>
        <h2>{page.title}</h2>
        <a href={hrefOfPage(page.id)}>Current version</a>
      </header>
      <p className="quiet">{to === undefined ? `Version ${from}` : `Changes from version ${from} to version ${to}`}</p>
      {before === undefined || after === undefined ? (
        <p>There is no such version.</p>
      ) : (
        <Document
          tree={compare(treeOf(before), treeOf(after))}
          macro={to === undefined && <ExportedMacro page={page} viewerId={viewerId} exportType="other" />}
        />
      )}
    </>
  );
}

/** The page as a PDF or Word file would show it. */
export const PageExport = ({ page, viewerId, exportType }: Props & { exportType: ExportType }): ReactElement => (
  <section className="exported" aria-label="Exported file">
    <h3>{page.title}</h3>
    <Document
      tree={treeOf(page.body)}
      macro={<ExportedMacro page={page} viewerId={viewerId} exportType={exportType} />}
    />
  </section>
);

function ExportedMacro({ page: { id }, viewerId, exportType }: Props & { exportType: ExportType }): ReactNode {
  const [node, setNode] = useState<AdfNode>();
  // Not a query: an export is itself a change in the sandbox, which would reload it without end.
  useEffect(() => {
    call('/sandbox/confluence/export', z.custom<AdfNode>(), { id, exportType, by: viewerId }).then(setNode, (error) =>
      setNode({ type: 'text', text: String(error) }),
    );
  }, [id, viewerId, exportType]);
  return node && <AdfDocument adf={node} />;
}
