# Three independent Redis servers, each a StatefulSet of one: none of them is a replica of another, and none follows another.
# The servers accept only the user "lock". Create the Secret with its password before you apply this file:
#   kubectl create secret generic lock-node --from-literal=password="$(openssl rand -hex 32)"
# For the permissions of that user, and for TLS, see src/docs/redis.adoc.
apiVersion: v1
kind: ConfigMap
metadata:
  name: lock-node
  labels:
    app.kubernetes.io/name: lock-node
data:
  redis.conf: |
    protected-mode no
    # Keeps the highest fencing tokens and the state of jobs over a restart. The locks themselves need no disk
    appendonly yes
    appendfsync everysec
    save ""
    # An evicted key is a forgotten lock: refuse writes instead
    maxmemory 192mb
    maxmemory-policy noeviction
  start.sh: |
    set -e
    password="${REDISCLI_AUTH:?Put a password into the Secret lock-node}"
    # Redis gets only the hash of the password, which may therefore contain any character, and appears in no log
    hash="$(printf %s "$password" | sha256sum)"
    hash="${hash%% *}"
    # Nobody can log in as the default user. It keeps its permissions, or Redis 7.4 would lose data when it replays its log
    exec redis-server /etc/redis/redis.conf - <<END
    user default off ~* &* +@all
    user lock on #$hash ~lock:* resetchannels &lock:* +info +script|load +evalsha +eval +ping +subscribe +time +get +set +hget +hset +hsetnx +hdel +hscan +hgetall +pexpireat +publish +pubsub
    END
---
apiVersion: v1
kind: Service
metadata:
  name: redis-1
  labels:
    app.kubernetes.io/name: lock-node
spec:
  clusterIP: None
  # The application must reach a server before it counts as ready: see the readiness probe
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: lock-node
    app.kubernetes.io/instance: redis-1
  ports:
    - name: redis
      port: 6379
      targetPort: redis
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-1
  labels:
    app.kubernetes.io/name: lock-node
    app.kubernetes.io/instance: redis-1
spec:
  serviceName: redis-1
  replicas: 1
  updateStrategy:
    # A change would restart all three nodes at once, as each is a set of its own: delete the pods one after the other
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: lock-node
      app.kubernetes.io/instance: redis-1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: lock-node
        app.kubernetes.io/instance: redis-1
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          # Two nodes on one machine would fail together
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: lock-node
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: lock-node
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: redis
          image: redis:7.4-alpine
          args: [sh, /etc/redis/start.sh]
          env:
            # The password, under the name by which redis-cli finds it
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: lock-node
                  key: password
          ports:
            - name: redis
              containerPort: 6379
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            failureThreshold: 3
          readinessProbe:
            # Restarted, it does not vote for one restart guard, which is the lease time of the instances: only then may
            # the next node be drained
            initialDelaySeconds: 45
            exec:
              # Without -e, the probe would also succeed if the server answers with an error, as it does on a full disk
              command: [redis-cli, -e, --user, lock, ping]
            periodSeconds: 5
            timeoutSeconds: 2
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: config
              mountPath: /etc/redis
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: lock-node
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: redis-2
  labels:
    app.kubernetes.io/name: lock-node
spec:
  clusterIP: None
  # The application must reach a server before it counts as ready: see the readiness probe
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: lock-node
    app.kubernetes.io/instance: redis-2
  ports:
    - name: redis
      port: 6379
      targetPort: redis
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-2
  labels:
    app.kubernetes.io/name: lock-node
    app.kubernetes.io/instance: redis-2
spec:
  serviceName: redis-2
  replicas: 1
  updateStrategy:
    # A change would restart all three nodes at once, as each is a set of its own: delete the pods one after the other
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: lock-node
      app.kubernetes.io/instance: redis-2
  template:
    metadata:
      labels:
        app.kubernetes.io/name: lock-node
        app.kubernetes.io/instance: redis-2
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          # Two nodes on one machine would fail together
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: lock-node
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: lock-node
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: redis
          image: redis:7.4-alpine
          args: [sh, /etc/redis/start.sh]
          env:
            # The password, under the name by which redis-cli finds it
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: lock-node
                  key: password
          ports:
            - name: redis
              containerPort: 6379
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            failureThreshold: 3
          readinessProbe:
            # Restarted, it does not vote for one restart guard, which is the lease time of the instances: only then may
            # the next node be drained
            initialDelaySeconds: 45
            exec:
              # Without -e, the probe would also succeed if the server answers with an error, as it does on a full disk
              command: [redis-cli, -e, --user, lock, ping]
            periodSeconds: 5
            timeoutSeconds: 2
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: config
              mountPath: /etc/redis
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: lock-node
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: redis-3
  labels:
    app.kubernetes.io/name: lock-node
spec:
  clusterIP: None
  # The application must reach a server before it counts as ready: see the readiness probe
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: lock-node
    app.kubernetes.io/instance: redis-3
  ports:
    - name: redis
      port: 6379
      targetPort: redis
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-3
  labels:
    app.kubernetes.io/name: lock-node
    app.kubernetes.io/instance: redis-3
spec:
  serviceName: redis-3
  replicas: 1
  updateStrategy:
    # A change would restart all three nodes at once, as each is a set of its own: delete the pods one after the other
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: lock-node
      app.kubernetes.io/instance: redis-3
  template:
    metadata:
      labels:
        app.kubernetes.io/name: lock-node
        app.kubernetes.io/instance: redis-3
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          # Two nodes on one machine would fail together
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: lock-node
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: lock-node
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: redis
          image: redis:7.4-alpine
          args: [sh, /etc/redis/start.sh]
          env:
            # The password, under the name by which redis-cli finds it
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: lock-node
                  key: password
          ports:
            - name: redis
              containerPort: 6379
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            failureThreshold: 3
          readinessProbe:
            # Restarted, it does not vote for one restart guard, which is the lease time of the instances: only then may
            # the next node be drained
            initialDelaySeconds: 45
            exec:
              # Without -e, the probe would also succeed if the server answers with an error, as it does on a full disk
              command: [redis-cli, -e, --user, lock, ping]
            periodSeconds: 5
            timeoutSeconds: 2
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: config
              mountPath: /etc/redis
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: lock-node
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
---
# One node may be away at a time, or there is no quorum
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lock-node
  labels:
    app.kubernetes.io/name: lock-node
spec:
  # Not maxUnavailable: once a pod is gone, Kubernetes no longer counts its StatefulSet, and would allow a second eviction
  minAvailable: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: lock-node
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lock-node
  labels:
    app.kubernetes.io/name: lock-node
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: lock-node
  policyTypes: [Ingress]
  ingress:
    # The rule names no port, because Linkerd and Istio's ambient mode deliver the traffic to ports of their own
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: sample
