<?xml version="1.0"?>
<aspectj>
	<weaver options="-Xlint:ignore"/>
	<aspects>
		<aspect name="org.springframework.scheduling.aspectj.AnnotationAsyncExecutionAspect"/>
	</aspects>
</aspectj>
