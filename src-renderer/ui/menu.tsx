import { defer } from './deferred.tsx'
import './menu.css'

/** A context menu. It restores the previous focus when it closes. */
export const Menu = defer(async () => (await import('./menu-popup.tsx')).MenuPopup)
