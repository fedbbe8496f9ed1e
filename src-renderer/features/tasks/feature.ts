import type { Feature } from '../../workspace/feature.tsx'
import { TasksPage } from './tasks-page.tsx'

export const tasksFeature: Feature = { pages: { tasks: TasksPage } }
