import type { Fact } from './fact';
import { createLookup, freezeRows } from './table';
import { userGuide } from './userGuide';

/** A PKCS #11 certificate storage operation. Reads are not logged. */
export interface CertificateOperation extends Fact {
  /** Two to five words for a one-line view. */
  readonly short: string;
  /** Past-tense text for success. `{0}` is the certificate handle. */
  readonly done: string;
  /** The PKCS #11 function that causes it. */
  readonly causedBy: string;
}

export interface CertificateResponse extends Fact {
  /** Its meaning in a few words. */
  readonly title: string;
  /** Undefined for success. */
  readonly usualCause?: string;
  /** Undefined for success. */
  readonly whatToDo?: string;
}

const documented = {
  link: userGuide('pkcs11-certificate-storage-audit-logs'),
  source: 'aws-certificates',
  confidence: 'documented',
} as const;

const attributesPage = userGuide('pkcs11-certificate-storage-attributes');

export const certificateOperations: readonly CertificateOperation[] =
  freezeRows<CertificateOperation>([
    {
      name: 'CreateObject',
      short: 'Store certificate',
      done: 'Stored certificate {0}',
      meaning: 'Stores a certificate in the cluster.',
      causedBy: 'C_CreateObject',
      ...documented,
    },
    {
      name: 'DestroyObject',
      short: 'Delete certificate',
      done: 'Deleted certificate {0}',
      meaning: 'Deletes a certificate from the cluster.',
      causedBy: 'C_DestroyObject',
      ...documented,
    },
    {
      name: 'SetAttributeValues',
      short: 'Change certificate attributes',
      done: 'Changed attributes of certificate {0}',
      meaning: 'Changes attributes of a certificate, whose new values are not logged.',
      causedBy: 'C_SetAttributeValue',
      ...documented,
    },
  ]);

export const certificateResponses: readonly CertificateResponse[] = freezeRows<CertificateResponse>(
  [
    { name: 'OK', title: 'succeeded', meaning: 'The operation succeeded.', ...documented },
    {
      name: 'DuplicateAttribute',
      title: 'duplicate attribute',
      meaning: 'An attribute was probably given twice.',
      usualCause: 'The call’s template has the same attribute twice.',
      whatToDo: 'Remove the second entry from the template.',
      ...documented,
      confidence: 'inferred',
    },
    {
      name: 'InvalidAttributeValue',
      title: 'invalid attribute value',
      meaning: 'An attribute probably had a value that certificate storage does not accept.',
      usualCause: 'An attribute is outside its limits, such as a label that is too long.',
      whatToDo: 'Compare the template with the attributes that AWS lists and their limits.',
      ...documented,
      link: attributesPage,
      confidence: 'inferred',
    },
    {
      name: 'ObjectNotFound',
      title: 'no such certificate',
      meaning: 'The cluster probably stores no certificate with this handle.',
      usualCause: 'The certificate was already deleted, or the handle is wrong.',
      whatToDo: 'Look for an earlier DestroyObject with the same handle.',
      ...documented,
      confidence: 'inferred',
    },
    {
      name: 'MaxObjectsReached',
      title: 'certificate storage is full',
      meaning: 'The certificate was not stored because certificate storage is full.',
      usualCause: 'The cluster has 60 certificates, and this limit cannot be raised.',
      whatToDo: 'Delete certificates that you no longer need.',
      ...documented,
      link: userGuide('pkcs11-certificate-storage-limits'),
    },
    {
      name: 'InternalFailure',
      title: 'internal failure',
      meaning: 'Certificate storage itself probably failed.',
      usualCause: 'The cause is not known, but is probably on AWS’s side.',
      whatToDo:
        'Retry the operation. If it fails again, contact AWS Support with the time of this event.',
      ...documented,
      confidence: 'inferred',
    },
  ],
);

export const certificateOperationByName = createLookup(certificateOperations, ({ name }) => name);
export const certificateResponseByName = createLookup(certificateResponses, ({ name }) => name);
