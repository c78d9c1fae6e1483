# Three members in Kubernetes, behind an Ingress that has the certificate for clients. Before it is applied:
#   1. kubectl create secret generic copse --from-literal=hub-secret="$(openssl rand -base64 32)" \
#        --from-literal=peer-secret="$(openssl rand -base64 32)" \
#        --from-literal=super-hash="$(printf %s PASSWORD | docker run --rm -i copse hash-password)"
#      If that Secret exists without hub-secret, add only this key:
#      kubectl patch secret copse -p "{\"stringData\":{\"hub-secret\":\"$(openssl rand -base64 32)\"}}"
#   2. write the image, your names in place of example.com, and the networks of your ingress controller below
#   3. if your controller is not HAProxy's (haproxy.org), write its class in both Ingresses: kubectl get ingressclass
# Apply a change only while all pods are ready. Before Kubernetes 1.37, an update would stop a second member.
apiVersion: v1
kind: Service
metadata:
  name: copse-peers
  labels: { app: copse }
spec:
  # Members find each other here before any of them is ready: the first quorum depends on it.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: copse }
  ports:
    - { name: peers, port: 7281, targetPort: peers }
---
apiVersion: v1
kind: Service
metadata:
  name: copse
  labels: { app: copse }
spec:
  # No sessionAffinity: it would lead each new dial of a worker to the same lost member.
  selector: { app: copse }
  ports:
    - { name: clients, port: 7181, targetPort: clients }
---
# The same pods again, because controllers choose one way of balancing for each Service.
apiVersion: v1
kind: Service
metadata:
  name: copse-http
  labels: { app: copse }
spec:
  selector: { app: copse }
  ports:
    - { name: clients, port: 7181, targetPort: clients }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: copse
  labels: { app: copse }
  # No affinity here either. A GET with ?wait is silent for up to 55 s.
  annotations:
    haproxy.org/load-balance: roundrobin
    haproxy.org/timeout-server: 60s
    nginx.ingress.kubernetes.io/proxy-body-size: 4m
    nginx.ingress.kubernetes.io/proxy-connect-timeout: "2"
spec:
  ingressClassName: haproxy
  tls:
    - { hosts: [copse.example.com], secretName: copse-tls }
  rules:
    - host: copse.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: copse, port: { name: clients } }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: copse-http
  labels: { app: copse }
  # Without WebSockets, a connection is several requests that must reach one member. They carry no
  # cookie, so with another controller, balance this path by the client's address too.
  annotations:
    haproxy.org/load-balance: source
    nginx.ingress.kubernetes.io/upstream-hash-by: $remote_addr
    nginx.ingress.kubernetes.io/proxy-body-size: 4m
    nginx.ingress.kubernetes.io/proxy-connect-timeout: "2"
spec:
  ingressClassName: haproxy
  tls:
    - { hosts: [copse.example.com], secretName: copse-tls }
  rules:
    - host: copse.example.com
      http:
        paths:
          - path: /v1/http
            pathType: Prefix
            backend:
              service: { name: copse-http, port: { name: clients } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: copse
spec:
  # Three members go on without one, not without two. Only evictions respect this budget, not updates.
  maxUnavailable: 1
  selector:
    matchLabels: { app: copse }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: copse
  labels: { app: copse }
spec:
  serviceName: copse-peers
  replicas: 3
  # All at once: an ensemble is founded once all members are there.
  podManagementPolicy: Parallel
  # DNS may keep a pod's old address for 30 s. Until then, the others can't do without the next pod.
  minReadySeconds: 35
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels: { app: copse }
  template:
    metadata:
      labels: { app: copse }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9181"
    spec:
      automountServiceAccountToken: false
      # The wait of preStop, and the 10 s in which the hub ends after its signal.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app: copse }
        # Any constraint turns off the scheduler's default spread by zone. This one is a preference,
        # because a strict one would rule out every node that has no zone.
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: copse }
      containers:
        - name: copse
          image: registry.example.com/copse:VERSION
          args:
            - serve
            - --id=hostname
            - --data=/data/copse
            - --listen=0.0.0.0:7181
            - --admin-listen=0.0.0.0:9181
            - --peer-listen=0.0.0.0:7281
            - --peers=1=copse-0.copse-peers:7281,2=copse-1.copse-peers:7281,3=copse-2.copse-peers:7281
            # The hub replaces a pod that starts with an empty volume.
            - --rejoin
            # Not derived from hub-secret, so that a running hub can get that secret pod by pod.
            - --peer-secret-file=/etc/copse/peer-secret
            - --super-file=/etc/copse/super-hash
          lifecycle:
            # The Service must forget the pod before its clients reconnect, which takes seconds. The
            # rest is for DNS: a drain ignores minReadySeconds, and with Parallel, so do the updates
            # of older Kubernetes (kubernetes/kubernetes#119234).
            preStop:
              exec: { command: [sleep, "30"] }
          ports:
            - { name: clients, containerPort: 7181 }
            - { name: peers, containerPort: 7281 }
            - { name: admin, containerPort: 9181 }
          # The ports open once the log is read.
          startupProbe:
            httpGet: { path: /healthz, port: admin }
            periodSeconds: 2
            failureThreshold: 150
          # A member that has lost its quorum is alive. Only one that does not answer is started again.
          livenessProbe:
            httpGet: { path: /healthz, port: admin }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: admin }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 2Gi }
          env:
            # Without this key, only the super user can connect.
            - name: COPSE_HUB_SECRET
              valueFrom:
                secretKeyRef: { name: copse, key: hub-secret, optional: true }
            - { name: COPSE_HUB_ADVERTISE, value: "wss://copse.example.com" }
            - { name: COPSE_HUB_TRUST_PROXY, value: 10.0.0.0/8 }
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            # Your sites, and the Service's names for HTTP without a token. copse.NAMESPACE is not
            # among them, because it may be a stranger's domain, such as copse.dev.
            - name: COPSE_HUB_ORIGIN
              value: https://app.example.com,http://copse:7181,http://copse.$(POD_NAMESPACE).svc:7181,http://copse.$(POD_NAMESPACE).svc.cluster.local:7181
            # Half of the memory limit: some values and buffers live outside the heap.
            - { name: NODE_OPTIONS, value: --max-old-space-size=1024 }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: secrets, mountPath: /etc/copse, readOnly: true }
      volumes:
        - name: secrets
          secret: { secretName: copse }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests: { storage: 10Gi }
