# Adapts objects to a cluster without a registry or a cloud, whether Helm or an operator creates them.
---
# Longhaul copies the images from the host's engine.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: {name: longhaul-images}
spec:
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}]
  matchConditions:
    - name: applies
      expression: >-
        request.operation == 'CREATE' || oldObject.spec.containers[0].imagePullPolicy == 'Never'
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          object.spec.containers.transformList(i, container,
          JSONPatch{op: 'add', path: '/spec/containers/' + string(i) + '/imagePullPolicy', value: 'Never'})
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          !has(object.spec.initContainers) ? [] : object.spec.initContainers.transformList(i, container,
          JSONPatch{op: 'add', path: '/spec/initContainers/' + string(i) + '/imagePullPolicy', value: 'Never'})
---
# Longhaul provides a volume on the node that the scheduler has chosen.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: {name: longhaul-storage}
spec:
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules: [{apiGroups: [storage.k8s.io], apiVersions: [v1], resources: [storageclasses], operations: [CREATE, UPDATE]}]
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{op: 'add', path: '/provisioner', value: 'longhaul.dev/local'},
          JSONPatch{op: 'add', path: '/volumeBindingMode', value: 'WaitForFirstConsumer'},
          JSONPatch{op: 'add', path: '/allowedTopologies', value: []}]
---
# The clients' Service gets the address to which the workers forward.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: {name: longhaul-entry}
spec:
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [services], operations: [CREATE, UPDATE]}]
  matchConditions:
    - name: applies
      expression: >-
        object.metadata.?name.orValue('') == '%1$s' && !has(object.spec.externalName)
        && object.spec.?clusterIP.orValue('') != 'None'
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{op: 'add', path: '/spec/clusterIP', value: '%2$s'},
          JSONPatch{op: 'add', path: '/spec/clusterIPs', value: ['%2$s']}]
