// Links from a hunt's page to the pages of its other finds.

import type { VNode } from 'preact'
import type { Find } from '../result.ts'
import { el } from './element.ts'

/** A stored result may name any folder: only one below the run's is linked. */
export const reportLink = ({ folder = '', invariant }: Find): VNode | string =>
  /^finds\/[\w-]+$/.test(folder) ? el('a', { href: `${folder}/report.html` }, invariant) : invariant

/**
 * A page that lies elsewhere than in its run's directory. Only markup has a bare quotation mark, so no text is taken for a link.
 * @param way from there to that directory, as a URL with its last slash
 */
export const linkedFrom = (page: string, way: string): string =>
  page.replaceAll('<a href="finds/', () => `<a href="${way.replaceAll('&', '&amp;')}finds/`)
