import * as l10n from '@vscode/l10n';
import type { AlarmPlan } from './alarmPlan';
import { writeAwsCliScript } from './awsCli';
import { writeCloudFormation } from './cloudFormation';
import { writeTerraform } from './terraform';

export interface AlarmFormat {
  readonly title: string;
  readonly detail: string;
  /** VS Code language ids, best first. */
  readonly languages: readonly string[];
  readonly write: (plan: AlarmPlan) => string;
}

/** In display order. */
export function alarmFormats(): readonly AlarmFormat[] {
  return [
    {
      title: 'CloudFormation',
      detail: l10n.t('a template in YAML'),
      languages: ['cloudformation', 'yaml'],
      write: writeCloudFormation,
    },
    {
      title: 'Terraform',
      detail: l10n.t('resources of the AWS provider'),
      languages: ['terraform', 'hcl'],
      write: writeTerraform,
    },
    {
      title: 'AWS CLI',
      detail: l10n.t('a shell script'),
      languages: ['shellscript'],
      write: writeAwsCliScript,
    },
  ];
}
